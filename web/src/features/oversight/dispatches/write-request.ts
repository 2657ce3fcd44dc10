/** What the dialog for a dispatch's text is opened with. */
export interface WriteRequest {
  /** Tells one draft from another. */
  draft: string;
  title: string;
  about?: string;
  label?: string;
  maxlength?: number;
  send: (text: string) => Promise<unknown>;
  /** Sends it with the author's personal signature, if they have a passkey. */
  sign?: (text: string) => Promise<unknown>;
}
