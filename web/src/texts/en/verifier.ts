export const verifier = {
  title: 'Verify a session’s dossier',
  help: 'The dossier is checked on this device; it is sent nowhere and no network is needed.',
  language: 'Tiếng Việt',
  choose: 'Choose dossier file',
  drop: 'or drop the file ho-so-….zip here',
  checking: 'Checking. A long session may take a few minutes.',
  checks: 'Show each check',
  grounds: 'Show grounds',
  caveats: 'Notes',
  skipped: 'Could not be checked',
  'trust.help':
    'If digital signatures or timestamps come from another issuer, choose that issuer’s root certificate and revocation list. Get them from the issuer itself, not from whoever gave you the dossier.',
  trust: 'Choose root certificate',
  'trust.unfit': 'not usable; a .cer, .crt, .pem, .p7b or .crl file is needed',
  distrust: 'Remove chosen certificates',
  known:
    'To know whether the dossier really comes from its maker, type the fingerprints that the cell or the upper committee reads to you, one a line.',
  again: 'Check again with this fingerprint',
  unknown: 'No conclusion yet',
  failed:
    'The browser could not read the file or run the check. Choose the ZIP file again, or open this page in a recent Chrome, Edge or Firefox.',
  save: 'Save this page as a file for later use',
};
