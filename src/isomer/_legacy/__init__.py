"""What only earlier releases need: their names (`aliases`), and frozen code for their commands and files."""
