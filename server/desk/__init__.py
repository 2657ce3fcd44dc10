"""The officer's desk beyond this month: figures of every session, what stands out, sheets."""
