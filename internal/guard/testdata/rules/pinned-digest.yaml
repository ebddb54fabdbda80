pass:
- case: by digest, with or without a tag
  container: {image: "ghcr.io/example/app:1@sha256:0000000000000000000000000000000000000000000000000000000000000000", resources: {requests: {cpu: 1m}}}
- case: nothing to pull
  container: {image: "", resources: {requests: {cpu: 1m}}}
fail:
- case: by tag
  container: {image: "registry.example.org:5000/app:1.2", resources: {requests: {cpu: 1m}}}
  want: ["the image has no digest (@.image)"]
- case: an invalid digest
  container: {image: "app:1.2@sha256:zz", resources: {requests: {cpu: 1m}}}
  want: ["the image digest is invalid (@.image)"]
- case: latest
  container: {image: "app:latest", resources: {requests: {cpu: 1m}}}
  want: ["the image's tag is latest, and it has no digest (@.image)"]
- case: no tag
  container: {image: "registry.example.org:5000/app", resources: {requests: {cpu: 1m}}}
  want: ["the image has no tag and no digest (@.image)"]
