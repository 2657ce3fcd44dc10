/**
 * Finds the person in a picture, away from the page's thread. The server lets this file alone
 * compile WebAssembly, and knows it by its name.
 */
import modelUrl from '@mediapipe/selfie_segmentation/selfie_segmentation.tflite?url';
import { ImageSegmenter } from '@mediapipe/tasks-vision';
// The package does not export these two.
import wasmLoaderPath from '../../../../node_modules/@mediapipe/tasks-vision/wasm/vision_wasm_internal.js?url';
import wasmBinaryPath from '../../../../node_modules/@mediapipe/tasks-vision/wasm/vision_wasm_internal.wasm?url';
import { withMetadata } from './model';

/** A picture to be masked, or milliseconds to be waited: a hidden page's own timers are slowed. */
export interface Question {
  id: number;
  asked: ImageData | number;
}
export interface Answer {
  id: number;
  /** Opaque where the person is. */
  mask?: ImageData;
  failed?: boolean;
}

/** Below the first confidence a pixel is background, above the second it is the person. */
const [UNSURE, SURE] = [0.5, 0.8];

async function load() {
  const model = await fetch(modelUrl);
  if (!model.ok) throw new Error(`model: ${model.status}`);
  const canvas = new OffscreenCanvas(1, 1);
  const segmenter = await ImageSegmenter.createFromOptions(
    { wasmLoaderPath, wasmBinaryPath },
    {
      canvas,
      baseOptions: { modelAssetBuffer: withMetadata(new Uint8Array(await model.arrayBuffer())) },
    },
  );
  return { segmenter, graphics: canvas.getContext('webgl2') };
}
const loaded = load();
loaded.catch(() => {}); // reported with the first picture, which may come later

async function maskOf(picture: ImageData): Promise<ImageData> {
  const { segmenter, graphics } = await loaded;
  const mask = new ImageData(picture.width, picture.height);
  segmenter.segment(picture, ({ confidenceMasks }) => {
    confidenceMasks![0]!.getAsFloat32Array().forEach((confidence, pixel) => {
      mask.data[4 * pixel + 3] = (255 * (confidence - UNSURE)) / (SURE - UNSURE);
    });
  });
  // Without its context the library goes on answering, with nonsense.
  if (graphics?.isContextLost()) throw new Error('the graphics context is lost');
  return mask;
}

const answer = (given: Answer) => postMessage(given);

onmessage = ({ data: { id, asked } }: MessageEvent<Question>) => {
  if (typeof asked === 'number') return void setTimeout(() => answer({ id }), asked);
  maskOf(asked).then(
    (mask) => answer({ id, mask }),
    (error: unknown) => (console.error(error), answer({ id, failed: true })),
  );
};
