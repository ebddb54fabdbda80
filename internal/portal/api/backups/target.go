package backups

import "context"

// TargetOf returns the addon of a task, or "" if the task covers the whole repository.
func (h *Handlers) TargetOf(ctx context.Context, taskName string) (string, error) {
	task, err := h.get(ctx, taskName)
	if err != nil {
		return "", err
	}
	return task.Spec.Addon, nil
}
