limit: 100
size: 4096
labels: {}
title: Example
