title: Example
colour: blue
motto: ""
mirror: ""
notes: ""
stages: []
safe: ""
