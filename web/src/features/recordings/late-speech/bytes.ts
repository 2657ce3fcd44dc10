/** Little-endian fields of audio containers. */

export const ascii = (text: string) => [...new TextEncoder().encode(text)];
export const u16 = (value: number) => [value & 255, (value >> 8) & 255];
export const u32 = (value: number) => [...u16(value), ...u16(value >>> 16)];
