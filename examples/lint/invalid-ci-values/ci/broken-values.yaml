worker: [
