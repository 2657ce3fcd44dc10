// Runs before the product's code, in Chromium and in Firefox: presses buttons and reads statistics.
(() => {
  const peers = new Set();
  const { setRemoteDescription } = RTCPeerConnection.prototype;
  RTCPeerConnection.prototype.setRemoteDescription = function (...given) {
    if (location.pathname.endsWith('/phong')) peers.add(this); // not those of the device test
    return setRemoteDescription.apply(this, given);
  };

  // A phone's microphone has one channel, and Chromium's fake one has two.
  const { getUserMedia } = globalThis.MediaDevices?.prototype ?? {};
  if (getUserMedia && navigator.userAgent.includes('Chrome'))
    MediaDevices.prototype.getUserMedia = function (asked) {
      const audio = asked.audio && { ...asked.audio, channelCount: { exact: 1 } };
      return getUserMedia.call(this, { ...asked, audio });
    };

  // A stream's counters vanish with it, so the last ones seen are kept.
  const streams = new Map();
  async function readStreams() {
    for (const [index, peer] of [...peers].entries()) {
      const report = await peer.getStats().catch(() => []);
      report.forEach((stream) => streams.set(`${index} ${stream.id}`, stream));
    }
  }
  setInterval(readStreams, 2000);

  const textOf = (element) => element.textContent.replace(/\s+/g, ' ').trim();
  const shown = (selector) =>
    [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const button = (name) =>
    shown('button').find(
      (one) => !one.disabled && [one.ariaLabel, textOf(one)].some((text) => name.test(text ?? '')),
    );
  const field = (label) =>
    shown('input').find((one) =>
      [one.ariaLabel, ...[...one.labels].map(textOf)].some((text) => text?.startsWith(label)),
    );
  const turn = () => new Promise((resolve) => setTimeout(resolve));
  async function type(label, text) {
    const input = field(label);
    input.value = text;
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await turn();
  }

  window.bench = {
    /** Names the step of joining that the screen asks for. */
    due() {
      if (field('Mã đăng nhập, 6')) return 'code';
      if (field('Số điện thoại')) return 'password';
      const hasPreview = document.querySelector('video')?.videoWidth;
      if (hasPreview && button(/^Tôi đã sẵn sàng/)) return 'entrance';
      return button(/^Có mặt$/) ? 'check_in' : null;
    },
    async signIn(fields) {
      for (const [label, text] of Object.entries(fields)) await type(label, text);
      button(/^Đăng nhập$/)?.click();
    },
    press(name) {
      const found = button(new RegExp(name));
      found?.click();
      return !!found;
    },
    choose(name) {
      const choices = shown('dialog[open] [role=radio], dialog[open] label');
      const choice = choices.find((one) => textOf(one) === name);
      choice?.click();
      return !!choice;
    },
    hasMicrophoneOn: () => !!button(/^Tiếng.*đang (bật|nối)/),
    switchMicrophoneOn() {
      return this.hasMicrophoneOn() || this.press('^Tiếng');
    },
    told: () => shown('[role=alert], [role=status], h1').map(textOf).filter(Boolean).join(' | '),
    /** Sums the counters of the sound received, and of what was sent. */
    async counters() {
      await readStreams();
      const sum = { energy: 0, samples: 0, concealed: 0, audio: 0, video: 0, audio_packets: 0 };
      for (const stream of streams.values()) {
        if (stream.type === 'outbound-rtp') {
          sum[stream.kind] += stream.bytesSent + (stream.headerBytesSent ?? 0);
          if (stream.kind === 'audio') sum.audio_packets += stream.packetsSent;
        }
        const isSound = stream.type === 'inbound-rtp' && stream.kind === 'audio';
        if (!isSound || this.ignored.includes(stream.trackIdentifier)) continue;
        sum.energy += stream.totalAudioEnergy ?? 0;
        sum.samples += stream.totalSamplesReceived ?? 0;
        sum.concealed += stream.concealedSamples ?? 0;
      }
      return { ...sum, connections: peers.size };
    },
    ignored: [],
    /** Leaves the voices heard so far out of the counters. */
    ignoreVoices() {
      this.ignored = [...streams.values()]
        .filter((stream) => stream.type === 'inbound-rtp' && stream.totalAudioEnergy > 0.001)
        .map((stream) => stream.trackIdentifier);
    },
    /** Starts to record every voice, also those that are attached later. */
    startRecording(rate) {
      const context = new AudioContext({ sampleRate: rate });
      const ear = context.createScriptProcessor(8192, 1, 1);
      const sources = new Map();
      const blocks = [];
      const attach = () => {
        for (const { srcObject } of document.querySelectorAll('audio')) {
          const track = srcObject?.getAudioTracks()[0];
          if (!track || sources.has(track)) continue;
          sources.set(track, context.createMediaStreamSource(new MediaStream([track])));
          sources.get(track).connect(ear);
        }
      };
      const timer = setInterval(attach, 100);
      attach();
      ear.connect(context.destination);
      ear.onaudioprocess = ({ inputBuffer }) => {
        const clipped = inputBuffer.getChannelData(0).map((one) => Math.max(-1, Math.min(1, one)));
        const bytes = new Uint8Array(Int16Array.from(clipped, (one) => one * 32767).buffer);
        blocks.push(String.fromCharCode(...bytes));
      };
      /** Returns 16-bit samples in base64. */
      this.stopRecording = async () => {
        clearInterval(timer);
        await context.close();
        return btoa(blocks.join(''));
      };
    },
  };
})();
