/** The files that the server's list reader takes. */
export const SPREADSHEETS =
  '.xlsx,.xls,.ods,.csv,.tsv,.txt,.htm,.html,.xml,text/*,application/vnd.ms-excel';
