/** How many tiles fit where. Lengths are in rem, so that larger letters mean fewer tiles. */

export interface Space {
  width: number;
  height: number;
  /** The height of the window. */
  screen: number;
}

/** On an upright phone, small tiles come only after the speaker has this share of the window. */
const SPEAKER_SHARE = 0.43;
const ROW = 5.25;
const COLUMN = 11.25;

/** Places for small tiles beside the speaker and below. */
export function placesAround({ width, height, screen }: Space): { side: number; below: number } {
  const across = Math.min(6, Math.floor(width / (width < 40 ? 5.25 : 8.5)));
  if (width < 1.2 * height || width < 26) {
    const spare = Math.min(height - ROW, 0.78 * height) >= SPEAKER_SHARE * screen;
    return { side: 0, below: spare && across > 1 ? across : 0 };
  }
  if (height >= 22) return { side: 2, below: across };
  return { side: Math.max(0, Math.min(3, Math.floor(height / 4.75))), below: 0 };
}

export interface StripShape {
  column: boolean;
  places: number;
}

/** The strip of faces is a column beside wide content, and a row above narrow content. */
export function stripBeside({ width, height }: Space): StripShape {
  if (width < (height < 20 ? 24 : 28))
    return { column: false, places: Math.min(3, Math.floor(width / 6.5)) };
  return { column: true, places: Math.max(1, Math.floor((height - 3.25) / (width < 48 ? 5 : 7))) };
}

/** Beside a shared screen, the strip goes where it leaves a 16:9 picture larger. */
export function stripBesideShare(space: Space): StripShape {
  const heightBesideColumn = ((space.width - COLUMN) * 9) / 16;
  if (heightBesideColumn >= space.height - ROW) return stripBeside(space);
  return { column: false, places: Math.max(2, Math.floor(space.width / 9.5)) };
}
