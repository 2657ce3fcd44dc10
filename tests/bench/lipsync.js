// Sends flashes and tones, and notes when they are presented, in ms of the machine's clock.
// Each viewer is a frame with engine_room.html, because a tab in the background presents nothing.
(() => {
  const FPS = 20;
  const EAR = `registerProcessor('onsets', class extends AudioWorkletProcessor {
    loud = 0;
    process([[samples]]) {
      if (samples?.some((sample) => Math.abs(sample) > 0.3)) {
        if (currentTime - this.loud > 0.3) this.port.postMessage(Date.now());
        this.loud = currentTime;
      }
      return true;
    }
  })`;
  window.sent = [];
  window.presented = {};

  const member = async (relayPort) => {
    const frame = Object.assign(document.createElement('iframe'), { src: location.href, width: 100, height: 70 });
    await new Promise((loaded) => document.body.append(Object.assign(frame, { onload: loaded })));
    return Object.assign(frame.contentWindow, { relayPort });
  };

  // Each second has a flash with a loud tone for 0.2 s, a pause of 0.3 s, and a quieter voice.
  window.speak = async (url, token, port, voice) => {
    window.relayPort = port;
    await join(url, token, { dynacast: true, voice });
    const canvas = Object.assign(document.createElement('canvas'), { width: 480, height: 270 });
    const paper = canvas.getContext('2d');
    const context = new AudioContext();
    const tone = new OscillatorNode(context, { type: 'triangle' });
    const volume = new GainNode(context, { gain: 0 });
    const microphone = tone.connect(volume).connect(context.createMediaStreamDestination());
    tone.start();
    let count = 0;
    setInterval(() => {
      const step = count++ % FPS, flash = step < 4;
      for (let n = count * 12; n < count * 12 + 12; n++) {
        paper.fillStyle = `hsl(${n * 47 % 360} 60% 50%)`;
        paper.fillRect(n * 131 % 457, n * 71 % 251, 30, 30);
      }
      paper.fillStyle = flash ? 'white' : 'black';
      paper.fillRect(0, 0, 48, 48);
      volume.gain.value = flash ? 0.8 : step < 10 ? 0 : 0.1;
      tone.frequency.value = flash ? 440 : 120 + 8 * step;
      if (!step) sent.push(Date.now());
    }, 1000 / FPS);
    await room.localParticipant.publishTrack(microphone.stream.getTracks()[0], { source: 'microphone' });
    await room.localParticipant.publishTrack(canvas.captureStream().getTracks()[0], {
      source: 'camera',
      videoSimulcastLayers: [new LivekitClient.VideoPreset(320, 180, 160_000, FPS)],
    });
  };

  window.attend = async (url, token, port, name, speaker) => {
    const viewer = await member(port);
    // Of the viewer's own window: Firefox buffers sound that passes to another.
    const context = new viewer.AudioContext();
    await context.audioWorklet.addModule(URL.createObjectURL(new Blob([EAR], { type: 'text/javascript' })));
    const { tones, flashes, frames } = presented[name] = { tones: [], flashes: [], frames: [] };
    const listen = (track) => {
      const ear = new viewer.AudioWorkletNode(context, 'onsets');
      ear.port.onmessage = ({ data }) => tones.push(data);
      viewer.heard = context.createMediaStreamSource(new viewer.MediaStream([track.mediaStreamTrack]));
      viewer.heard.connect(ear).connect(context.destination);
    };
    const watch = (video) => {
      viewer.quality(speaker, 0);
      video.width = 64;
      const pixel = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
      let dark = false;
      const look = (_, { expectedDisplayTime }) => {
        const at = Math.round(Date.now() + expectedDisplayTime - viewer.performance.now());
        pixel.drawImage(video, 4, 4, 1, 1, 0, 0, 1, 1);
        const light = pixel.getImageData(0, 0, 1, 1).data[0] > 128;
        if (light && dark) flashes.push(at);
        dark = !light;
        frames.push(at);
        video.requestVideoFrameCallback(look);
      };
      video.requestVideoFrameCallback(look);
    };
    viewer.onSubscribed = (track, element) => (track.kind === 'audio' ? listen(track) : watch(element));
    await viewer.join(url, token);
  };

  window.leave = async () => {
    for (const frame of document.querySelectorAll('iframe')) {
      await frame.contentWindow.room.disconnect();
      frame.remove();
    }
  };
})();
