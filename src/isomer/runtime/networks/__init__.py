"""The networks beside the main one: for each its inputs and outputs, nothing else."""
