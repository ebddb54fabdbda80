package backups

import "context"

// AddonsOf returns the addon of a task, which is "" if the task covers the whole repository, and the addon that it copies from,
// if any.
func (h *Handlers) AddonsOf(ctx context.Context, taskName string) (target, source string, _ error) {
	task, err := h.get(ctx, taskName)
	if err != nil {
		return "", "", err
	}
	return task.Spec.Addon, task.Spec.From, nil
}
