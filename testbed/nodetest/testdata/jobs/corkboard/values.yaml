title: Corkboard
image: busybox:1
