"""The edge: from a row of the route table to a checked call, and from a refusal to its answer."""
