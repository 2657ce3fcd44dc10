/** The speaker whose sound the recorder misses now. Only a console learns of it, and sets it. */
export const lostVoice = $state({ person: '' });
