strategy: Recreate
mode: good
job: false
