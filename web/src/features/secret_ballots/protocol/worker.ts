/** Keeps the arithmetic of secret ballots off the page's thread. */
import { answer, type Question } from './jobs';

onmessage = ({ data }: MessageEvent<Question>) => answer(data, (reply) => postMessage(reply));
