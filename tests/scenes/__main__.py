from tests.scenes.answers import write_answers

write_answers()
