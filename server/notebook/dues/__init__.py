"""The record of Party dues: who has paid for which month. No money moves."""
