// @ts-check
// The messages of the server in the words of the page. They are written for programs and commands, so they name
// parameters, flags and stored files, none of which a user of the page has.

/**
 * What the page calls the subject of a message, which stands before its colon. An empty name leaves it out.
 * @type {Record<string, string>}
 */
const SUBJECTS = {
  aspect: "shape",
  at: "your click",
  background: "",
  behind: "the picture behind",
  correction: "",
  corrections: "",
  frames: "",
  min_area: "specks",
  new_object: "",
  outline: "rim",
  sticker_for: "sticker",
  title: "",
  title_font: "font",
  video: "",
};

/**
 * Remedies for programs, each with what to do on the page instead.
 * @type {[RegExp, string][]}
 */
const REMEDIES = [
  [/use title_font=FILE with a font/, "choose a font"],
  [/use a name from \/v1\/fonts, or upload the file/, "choose another"],
  [/use a smaller title_size=N/, "make the text smaller"],
  [/use object_size=\d+/, "make the object smaller"],
  [/use background=FILE or a color/, "choose a file or a color"],
  [/use threshold=([\d.]+)/, "lower the threshold under More to $1"],
  [/choose the object with a point, such as .*/, "choose Add, and click on the object"],
  [/choose it with a point, or everybody with keep=all/, "begin again, and click on the person to hide"],
  [/to show it, add drop=\S+/, "to show it, use Uncover"],
  [/segment with start=TIME/, "begin again, and move Start"],
];

const SUBJECT = /^(?<name>[a-z_]+)(?:=.*?)?: /;
const STORED_FILE = /(?:upload:|backgrounds[/\\])[0-9a-f]+/g;
const TECHNICAL_ASIDE = / \([^()]*(?:--|"|=)[^()]*\)/g;
const TECHNICAL_CLAUSE = /\w=|--\w|`|\/v1\/|\bisomer [a-z]/;
const PARAMETER = /(?<![\w./-])[a-z]+(?:_[a-z]+)+(?![\w./-])/g; // and not the name of a file

/**
 * Return a message of the server as a sentence, or one for each of its lines.
 * @param {string} message Of the form "subject: what is wrong; what to do".
 */
export function reword(message) {
  return message.split("\n").filter(Boolean).map(rewordLine).join("\n");
}

/** @param {string} line */
function rewordLine(line) {
  let text = line.replace(SUBJECT, (_, name) => nameSubject(name));
  text = text.replace(STORED_FILE, "your file").replace(TECHNICAL_ASIDE, "");
  for (const [forPrograms, onPage] of REMEDIES) text = text.replace(forPrograms, onPage);
  const [problem, ...remedies] = text.split("; ");
  const clauses = [problem.replace(/(\w)=(?:True\b)?/g, "$1 "), ...remedies.filter((remedy) => !TECHNICAL_CLAUSE.test(remedy))];
  text = clauses.join("; ").replace(PARAMETER, (name) => name.replaceAll("_", " "));
  text = text.replace(/ +/g, " ").replace(/^[a-z](?=[a-z]*[ :,])/, (letter) => letter.toUpperCase()); // not that of a file's name
  return text.endsWith(".") ? text : `${text}.`;
}

/** @param {string} name */
function nameSubject(name) {
  const subject = SUBJECTS[name] ?? name;
  return subject && `${subject}: `;
}
