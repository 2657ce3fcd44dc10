"""Administration of Party bodies: their hierarchy, their cells and their staff."""
