// Downloads: one button for what is on the screen, a menu with the others, and what is written at the moment.

import { findFormat, listGroups } from "./formats.js";
import { describeStep, describeTimeLeft } from "./job-progress.js";
import { showNotice } from "./messages.js";
import { messengers } from "./messengers.js";
import { readWarnings, request, sleep } from "./server.js";

const ADDRESS_MS = 60_000; // that a browser may take to begin to save a file
const POLL_MS = 500;
const $ = (id) => document.getElementById(id);

export class Downloads {
  /**
   * `address(format, parameters)` resolves with the addresses of a download, `url`, and of what is being written, `results`, the file
   * `name` without its suffix, a `remark` for the user, and `checkMasks()`, which rejects if the server has other masks than were shown.
   */
  constructor(address) {
    this.address = address;
    this.abort = null; // while a file is written
    $("more-formats").onclick = () => $("formats").showModal();
    $("stop-download").onclick = () => this.cancel();
  }

  /** Offer the formats of which the server knows. */
  offer({ components }) {
    const known = new Set([...components.schemas.Kind.enum, "project"]);
    $("format-groups").replaceChildren(...listGroups().map((group) => this.#createGroup(group, known)));
  }

  /** Put a format on the large button; `messenger` is the value of `sticker_for`, if it is a sticker for one. */
  suggest(format, messenger) {
    const [name, type] = findFormat(format);
    const [label, details] = [document.createElement("b"), document.createElement("small")];
    label.textContent = "Download";
    details.textContent = messenger ? `${messengers[messenger].name} sticker` : `${name}, ${type}`;
    $("download-likely").dataset.format = format;
    $("download-likely").onclick = () => this.start(format, messenger ? { sticker_for: messenger } : {});
    $("download-likely").replaceChildren(label, details);
  }

  async start(format, parameters = {}) {
    this.#showProgress("Starting");
    const [abort, isWritten] = [new AbortController(), new AbortController()];
    this.abort = abort;
    const [label] = findFormat(format);
    try {
      const { url, results, name, remark, checkMasks } = await this.address(format, parameters); // it waits for uploads
      abort.signal.throwIfAborted();
      abort.signal.addEventListener("abort", () => {
        if (isWritten.signal.aborted) return;
        isWritten.abort();
        request(`${results}/${format}`, { method: "DELETE" }).catch(console.error); // the server would write on
      });
      await checkMasks();
      this.#showWritten(results, format, isWritten.signal).catch(() => {}); // it ends when the file is written
      const response = await request(url, { signal: abort.signal }).finally(() => isWritten.abort());
      const content = await this.#receive(response);
      await checkMasks(); // the server writes the file again if the corrections change meanwhile
      const [, suffix] = /\.(\w+)"?$/.exec(response.headers.get("content-disposition"));
      save(content, `${name}.${suffix}`);
      showNotice(`${name}.${suffix} is ready. ${remark} ${messengers[parameters.sticker_for]?.upload ?? ""} ${describeWarnings(response)}`.trim());
    } catch (error) {
      if (!abort.signal.aborted) showNotice(`${label}: ${error.message}`);
    } finally {
      if (this.abort === abort) this.#hideProgress();
    }
  }

  cancel() {
    this.abort?.abort();
    this.#hideProgress();
  }

  /** Show how far the server is with a file. */
  async #showWritten(results, format, signal) {
    for (;;) {
      await sleep(POLL_MS, signal);
      const files = await (await request(results, { signal })).json();
      const file = files.find(({ kind }) => kind === format);
      if (!file) continue;
      if (file.progress) $("written").value = file.progress;
      $("written-step").textContent = [describeStep(file), describeTimeLeft(file)].filter(Boolean).join(", ");
    }
  }

  async #receive(response) {
    const total = Number(response.headers.get("content-length"));
    const [parts, start] = [[], $("written").value];
    let received = 0;
    $("written-step").textContent = "Receiving";
    const reader = response.body.getReader();
    for (let part; !(part = await reader.read()).done; ) {
      parts.push(part.value);
      received += part.value.length;
      if (total) $("written").value = start + ((1 - start) * received) / total;
    }
    return new Blob(parts, { type: response.headers.get("content-type") });
  }

  #showProgress(step) {
    showNotice("");
    $("written").removeAttribute("value");
    $("written-step").textContent = step;
    $("download-choice").hidden = true;
    $("download-progress").hidden = false;
    $("stop-download").focus({ preventScroll: true });
  }

  #hideProgress() {
    const hadFocus = document.activeElement === $("stop-download");
    this.abort = null;
    $("download-choice").hidden = false;
    $("download-progress").hidden = true;
    if (hadFocus) $("download-likely").focus({ preventScroll: true });
  }

  #createGroup({ title, formats }, known) {
    const group = document.createElement("section");
    group.append(Object.assign(document.createElement("h3"), { textContent: title }));
    for (const [format, name, type, purpose, parameters] of formats) {
      if (!known.has(format)) continue;
      const button = document.createElement("button");
      button.dataset.format = format;
      if (parameters?.frame_type) button.dataset.frame = parameters.frame_type;
      for (const [tag, text] of [["b", name], ["small", type], ["span", purpose]]) {
        button.append(Object.assign(document.createElement(tag), { textContent: text }));
      }
      button.onclick = () => this.start(format, parameters); // the dialog closes, as the button belongs to its form
      group.append(button);
    }
    return group;
  }
}

function save(content, name) {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(content), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), ADDRESS_MS);
}

/** Return the warnings about a download as sentences, without those that the page shows already. */
function describeWarnings(response) {
  return readWarnings(response)
    .filter((text) => !$("job-warning").textContent.includes(text))
    .join(" ");
}
