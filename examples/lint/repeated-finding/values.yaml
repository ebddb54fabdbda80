mode: one
debug: false
trace: false
