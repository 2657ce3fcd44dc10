/** Writes the microphone's encoding into an SDP answer: only the receiver can ask for it. Pure. */
import type { Encoding } from './microphone-steps';

const REPLACED = /^(stereo|sprop-stereo|maxaveragebitrate)=/;
/** With it the browser probes for more bandwidth, and the engine reports ten times a second. */
const CONGESTION_FEEDBACK =
  /^a=(rtcp-fb:\S+ transport-cc|extmap:\S+ \S+transport-wide-cc\S+)\r\n/gm;

/** Returns the answer with mono Opus of this encoding in the section `mid`. */
export function withEncoding(answer: string, mid: string, encoding: Encoding): string {
  return answer
    .split(/^(?=m=)/m)
    .map((section) => {
      const isMicrophone = section.includes(`\na=mid:${mid}\r`);
      return isMicrophone ? encodedSection(section, encoding) : section;
    })
    .join('');
}

function encodedSection(section: string, encoding: Encoding): string {
  const { packetMs, bitrate, redundant, probes } = encoding;
  const opus = /^a=rtpmap:(\d+) opus\//im.exec(section)?.[1];
  if (!opus) return section;
  const formatLine = new RegExp(`^(a=fmtp:${opus} )(.*)`, 'm');
  const withoutLength = section.replace(/^a=ptime:.*\r\n/gm, '');
  const encoded = withoutLength.replace(formatLine, (_, start: string, parameters: string) => {
    const kept = parameters.split(/; */).filter((parameter) => !REPLACED.test(parameter));
    const format = [...kept, `maxaveragebitrate=${bitrate}`].join(';');
    // Firefox ignores a packet length that stands among the format's parameters.
    return `${start}${format}\r\na=ptime:${packetMs}`;
  });
  const ordered = redundant ? encoded : withFirstFormat(encoded, opus);
  return probes ? ordered : ordered.replace(CONGESTION_FEEDBACK, '');
}

/** The sender uses the first format of the m= line. */
function withFirstFormat(section: string, first: string): string {
  return section.replace(/^(m=\S+ \S+ \S+ )(.*)/, (_, start: string, formats: string) => {
    const others = formats.split(' ').filter((format) => format !== first);
    return start + [first, ...others].join(' ');
  });
}
