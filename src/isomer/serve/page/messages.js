// Lines that tell the user what happened.

export const NO_ANSWER = "The server does not answer.";
const NOTICE_MS = 12_000; // for which a notice stays at least
const LETTER_MS = 100; // that reading a letter may take
const [connection, notice] = ["connection", "notice"].map((id) => document.getElementById(id));
let timer; // that removes the notice

/** Say whether the server answers. */
export function showConnection(works) {
  const text = works ? "" : `${NO_ANSWER} Trying again…`;
  if (works && connection.textContent && notice.textContent.includes(NO_ANSWER)) showNotice(""); // it is no longer true
  if (connection.textContent !== text) connection.textContent = text;
}

/** Show a message for a while, or until the next one; an empty text removes it. */
export function showNotice(text) {
  notice.textContent = text;
  clearTimeout(timer);
  timer = setTimeout(() => (notice.textContent = ""), Math.max(NOTICE_MS, LETTER_MS * text.length));
}

/** Remove the notice if it has this text, because its cause is gone. */
export function withdrawNotice(text) {
  if (notice.textContent === text) showNotice("");
}
