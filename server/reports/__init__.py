"""The sealed report and the export, and how any document looks as page, PDF and DOCX."""
