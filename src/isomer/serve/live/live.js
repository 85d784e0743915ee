// Draws the newest frame of `isomer live`. While that does not run there is no picture. With ISOMER_TOKEN, it goes on with the next run.

const RETRY_MS = 500;
const STARTING = "Starting: the networks are being loaded.";
const ENDED = "The source has ended.";
const REFUSED = "This address lacks the token of this run. Use the one that isomer live has printed, or set ISOMER_TOKEN to keep one.";
const token = new URLSearchParams(location.search).get("token") ?? "";
const canvas = document.getElementById("canvas");
const context = canvas.getContext("2d");

/** Say why there is no picture, except in OBS, whose viewers would read it. */
function report(text) {
  document.getElementById("status").textContent = window.obsstudio ? "" : text;
}

/** Wait for another frame than the one that is shown, draw it, and return the index of what is shown then. */
async function drawNext(shown) {
  const response = await fetch(`frame?${new URLSearchParams({ token, shown })}`);
  if (response.status === 401) throw new Error(REFUSED);
  if (response.status === 204) return shown;
  const pixels = new Uint8ClampedArray(await response.arrayBuffer());
  const image = new ImageData(pixels, Number(response.headers.get("Frame-Width")));
  const { width, height } = image;
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  context.putImageData(image, 0, 0);
  return response.headers.get("Frame-Index");
}

async function follow() {
  for (let shown = ""; ; ) {
    try {
      shown = await drawNext(shown);
      report(shown ? "" : STARTING);
      document.title = "Isomer live";
    } catch (error) {
      shown = "";
      context.clearRect(0, 0, canvas.width, canvas.height);
      document.title = "Isomer live (not running)";
      if (error.message === REFUSED) document.getElementById("status").textContent = REFUSED; // also in OBS: waiting does not help
      else report(ENDED);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

report(STARTING);
follow();
