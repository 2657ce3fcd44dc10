/** Posts its input in blocks, each with the time at which it was complete. */
registerProcessor(
  'capture',
  class extends AudioWorkletProcessor {
    filled = 0;
    running = true;

    constructor({ processorOptions }) {
      super();
      this.block = new Float32Array(processorOptions.length);
      this.port.onmessage = () => (this.running = false);
    }

    process([[input = []]]) {
      for (const sample of input) {
        this.block[this.filled++] = sample;
        if (this.filled < this.block.length) continue;
        this.port.postMessage({ block: this.block, at: Date.now() });
        this.filled = 0;
      }
      return this.running;
    }
  },
);
