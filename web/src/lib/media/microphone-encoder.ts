/**
 * Makes the browser encode the microphone as chosen. A change needs no message to the engine,
 * which on a congested line would wait behind the sound that it is meant to reduce.
 */
import { ParticipantEvent, Track, type Room } from 'livekit-client';
import { isLiveKit } from './connect';
import { withEncoding } from './microphone-sdp';
import { encodingOf, type Encoding } from './microphone-steps';

/** What livekit-client keeps to itself of a peer connection. */
interface Transport {
  pc: RTCPeerConnection;
  offerLock: { lock(): Promise<() => void> };
}

/** Serves one room, which has one publishing connection. */
export class MicrophoneEncoder {
  #transport: Transport | undefined;
  #sender: RTCRtpSender | undefined;
  /** As the library last passed it to the browser. */
  #answer = '';
  /** The step for which the last answer was rewritten. It lags if the step changed meanwhile. */
  #answeredStep: number | undefined;

  constructor(
    private readonly room: Room,
    private step: number,
  ) {
    room.localParticipant.on(ParticipantEvent.LocalSenderCreated, (sender, track) => {
      if (track.source !== Track.Source.Microphone) return;
      this.#sender = sender;
      if (!this.#transport) this.#rewriteAnswers();
      void this.#limitBitrate();
    });
  }

  async use(step: number) {
    const lags = this.#answeredStep !== undefined && this.#answeredStep !== step;
    if (step === this.step && !lags) return;
    this.step = step;
    await this.#limitBitrate();
    await this.#applyAnswerAgain();
  }

  get #encoding(): Encoding {
    return encodingOf(this.step, isLiveKit(this.room));
  }

  #rewriteAnswers() {
    this.#transport = this.room.engine.pcManager?.publisher as unknown as Transport;
    const { pc } = this.#transport;
    const setRemoteDescription = pc.setRemoteDescription.bind(pc);
    pc.setRemoteDescription = ({ type, sdp = '' }: RTCSessionDescriptionInit) => {
      this.#answer = sdp;
      this.#answeredStep = this.step;
      const mid = pc.getTransceivers().find(({ sender }) => sender === this.#sender)?.mid;
      const encoded = mid ? withEncoding(sdp, mid, this.#encoding) : sdp;
      return setRemoteDescription({ type, sdp: encoded });
    };
  }

  /** Chromium takes the rate from here, and Firefox from the answer. */
  async #limitBitrate() {
    try {
      const parameters = this.#sender?.getParameters();
      if (!parameters?.encodings[0]) return;
      parameters.encodings[0].maxBitrate = this.#encoding.bitrate;
      await this.#sender?.setParameters(parameters);
    } catch {
      // The sender has been stopped, and its successor is limited when it is created.
    }
  }

  /** Repeats the last offer and answer within the browser. */
  async #applyAnswerAgain() {
    if (!this.#transport || !this.#answer) return;
    const { pc, offerLock } = this.#transport;
    const unlock = await offerLock.lock();
    try {
      // Otherwise an answer is on its way, and is rewritten when it comes.
      if (pc.signalingState !== 'stable' || !pc.currentLocalDescription) return;
      await pc.createOffer(); // without it, Firefox takes no local offer
      await pc.setLocalDescription(pc.currentLocalDescription);
      await pc.setRemoteDescription({ type: 'answer', sdp: this.#answer });
    } catch (error) {
      console.warn('The microphone keeps its encoding until the next negotiation.', error);
      this.#answeredStep = undefined; // so it is not tried again at each measurement
      // The library would wait for ever for an answer to the repeated offer.
      await pc.setLocalDescription({ type: 'rollback' }).catch(() => {});
    } finally {
      unlock();
    }
  }
}
