// Draws the newest frame of `isomer live`. While that does not run the page is empty, and it goes on with the next run.

const RETRY_MS = 500;
const canvas = document.getElementById("canvas");
const context = canvas.getContext("2d");

/** Wait for another frame than the one that is shown, draw it, and return the index of what is shown then. */
async function drawNext(shown) {
  const response = await fetch(`frame?${shown}`);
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
      document.title = "Isomer live";
    } catch {
      shown = "";
      context.clearRect(0, 0, canvas.width, canvas.height);
      document.title = "Isomer live (not running)";
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

follow();
