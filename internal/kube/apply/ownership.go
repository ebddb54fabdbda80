package apply

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/kube/manifest"
)

// Ownership tracks the owner of objects without using owner references, which cannot cross namespaces.
type Ownership interface {
	// Controls reports whether the object belongs to the owner.
	Controls(o Owner, id manifest.ID, m metav1.Object) bool
	// Adopts reports whether the owner may take over a desired object that it does not control.
	Adopts(o Owner, m metav1.Object) bool
}

func (c *Cluster) id(o manifest.Object) manifest.ID {
	if c.Ownership != nil {
		return o.QualifiedID()
	}
	return o.ID()
}

// namespace returns the namespace of one of the owner's objects.
func (c *Cluster) namespace(o Owner, id manifest.ID) string {
	if c.Ownership != nil {
		return id.Namespace
	}
	return o.Namespace
}

func (c *Cluster) labelValue(o Owner) string {
	if c.Ownership != nil {
		return string(o.UID)
	}
	return o.Name
}

func (c *Cluster) controls(o Owner, id manifest.ID, m metav1.Object) bool {
	if c.Ownership != nil {
		return c.Ownership.Controls(o, id, m)
	}
	return o.Controls(id, m)
}

func (c *Cluster) mayWrite(o Owner, id manifest.ID, m metav1.Object) bool {
	return c.controls(o, id, m) || c.adopts(o, id, m) || (c.Ownership != nil && c.Ownership.Adopts(o, m))
}

// adopts reports whether the owner takes over an object because of its origin. An Ownership has its own rules instead.
func (c *Cluster) adopts(o Owner, id manifest.ID, m metav1.Object) bool {
	return c.Ownership == nil && o.Adopts(id, m)
}
