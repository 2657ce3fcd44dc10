/** Added to a draft's address, it opens the question whether to convene. */
export const TO_CONVENE = '#trieu-tap';
