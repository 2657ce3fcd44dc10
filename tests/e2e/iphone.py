"""Makes a Chromium page behave as Safari on an iPhone is reported to. No real Safari runs here."""

# A call mutes the open microphones for good, pauses all sound, and lets nothing open or play.
# `iphone.needsPress` refuses playback until the next press. The first wake lock needs a press too.
IPHONE = """{
  const define = (object, name, get) =>
    Object.defineProperty(object, name, { get, configurable: true });
  const refuse = name => Promise.reject(new DOMException('', name));
  define(navigator, 'userAgent', () => 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_7 like Mac OS X) '
    + 'AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.7 Mobile/15E148 Safari/604.1');

  let inCall = false, hidden = false, pressed = false;
  define(document, 'hidden', () => hidden);
  define(document, 'visibilityState', () => hidden ? 'hidden' : 'visible');
  addEventListener('click', () => { pressed = true; iphone.needsPress = false; }, true);

  const devices = navigator.mediaDevices, open = devices.getUserMedia.bind(devices);
  const microphones = [];
  let context;
  devices.getUserMedia = async ({ audio, video }) => {
    if (!audio) return open({ video });
    if (inCall) return refuse('NotReadableError');
    context ??= new AudioContext();
    const tone = new OscillatorNode(context, { type: 'sawtooth', frequency: 220 });
    const { stream } = tone.connect(new MediaStreamAudioDestinationNode(context));
    tone.start();
    microphones.push({ tone, track: stream.getTracks()[0] });
    if (video) stream.addTrack((await open({ video })).getTracks()[0]);
    return stream;
  };
  function takeMicrophones(event, change) {
    for (const { tone, track } of microphones.splice(0)) {
      tone.stop();
      if (track.readyState === 'ended') continue;
      change(track);
      track.dispatchEvent(new Event(event));
    }
  }

  const { play } = HTMLMediaElement.prototype;
  HTMLAudioElement.prototype.play = function () {
    return inCall || iphone.needsPress ? refuse('NotAllowedError') : play.call(this);
  };
  const { request } = WakeLock.prototype;
  WakeLock.prototype.request = function (type) {
    return pressed ? request.call(this, type) : refuse('NotAllowedError');
  };

  const sockets = [];
  window.WebSocket = new Proxy(WebSocket, {
    construct: (real, given) => sockets[sockets.push(new real(...given)) - 1],
  });

  window.iphone = {
    needsPress: false,
    startCall() {
      inCall = true;
      takeMicrophones('mute', track => define(track, 'muted', () => true));
      document.querySelectorAll('audio').forEach(element => element.pause());
    },
    endCall() { inCall = false; },
    hide(now) {
      hidden = now;
      document.dispatchEvent(new Event('visibilitychange'));
    },
    unplugHeadset() {
      takeMicrophones('ended', track => track.stop());
      devices.dispatchEvent(new Event('devicechange'));
    },
    closeSockets() { sockets.splice(0).forEach(socket => socket.close()); },
  };
}"""
