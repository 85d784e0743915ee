// Keyboard shortcuts, which leave alone the keys of the control that has the focus.

let usesKeyboard = false; // whether the focus was moved with the keyboard
addEventListener("pointerdown", () => (usesKeyboard = false), true);
addEventListener("keydown", (event) => event.key === "Tab" && (usesKeyboard = true), true);

/** Call the action of a key, by its name in `KeyboardEvent.key`, or "Ctrl+" and the name, while `isActive()`. */
export function connectShortcuts(actions, isActive) {
  addEventListener("keydown", (event) => {
    if (!isActive() || event.altKey || event.defaultPrevented || document.querySelector("dialog[open]")) return;
    const action = actions[event.ctrlKey || event.metaKey ? `Ctrl+${event.key}` : event.key];
    if (!action || belongsToControl(event)) return;
    event.preventDefault();
    action();
  });
}

/** Whether a key is for the control that has the focus: one typed into, or one reached with the keyboard. */
function belongsToControl({ key, target }) {
  if (key === "Escape") return false;
  if (target.matches("[type=number], [type=password], textarea")) return true;
  if (!usesKeyboard || target.id === "scrub") return false;
  const isPress = key === " " || key === "Enter";
  return target.matches(isPress ? "button, a, summary, select, input:not([type=range])" : "[type=range], [type=radio], select");
}
