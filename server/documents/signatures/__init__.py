"""PAdES signatures on PDF files: making them, stamping their time, checking them offline."""
