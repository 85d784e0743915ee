"""How corrections changed the masks of projects and jobs of format 1. Frozen: it only runs to migrate them."""
