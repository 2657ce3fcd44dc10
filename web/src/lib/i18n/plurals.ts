/**
 * Replaces each `{n|day|days}` of an English sentence by the form that fits the parameter `n`.
 *
 * scripts/english.js copies this function's source into the English script, so that Vietnamese
 * pages do not download it. It must therefore use nothing from outside its body.
 */
export function choosePlurals(sentence: string, params: Record<string, string | number> = {}) {
  return sentence.replace(
    /\{(\w+)\|([^{|}]*)\|([^{|}]*)\}/g,
    (_choice, name: string, singular: string, plural: string) =>
      String(params[name]) === '1' ? singular : plural,
  );
}
