##@ Document

.PHONY: readme-picture
readme-picture: testbed bin/zae ## draw the README's terminal from a run on the local control plane
	$(E2E_QUIET) -run '^TestReadme_PictureIsCurrent$$' -update
