package template

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"sync"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/wait"
)

// watch checks every change of a policy, a quota, a key or data until the test ends.
func (m *tenantModel) watch() {
	var running sync.WaitGroup
	m.Cleanup(running.Wait)
	creators := map[string]string{} // the instance that first wrote each key
	for _, kind := range []schema.GroupVersionKind{modelPolicyKind, modelQuotaKind, secretKind, configMapKind} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		m.must(m.admin.List(m.Context(), list, client.InNamespace(m.ns)))
		events, err := watchtools.NewRetryWatcherWithContext(m.Context(), list.GetResourceVersion(), &toolscache.ListWatch{
			WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
				return m.admin.Watch(ctx, list, &client.ListOptions{Raw: &options})
			},
		})
		m.must(err)
		running.Go(func() {
			for e := range events.ResultChan() {
				if u, ok := e.Object.(*unstructured.Unstructured); ok {
					m.checkEvent(e.Type, u, creators)
				}
			}
			if m.Context().Err() == nil {
				m.Errorf("the watch of %s ended early", kind.Kind)
			}
		})
	}
}

func (m *tenantModel) checkEvent(kind watch.EventType, u *unstructured.Unstructured, creators map[string]string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.spaces, func(s *space) bool { return s.name == u.GetNamespace() })
	if i < 0 || !slices.Contains([]string{"crew", "db", "files", "mail"}, u.GetName()) {
		return
	}
	s := m.spaces[i]
	if s.slipping && u.GroupVersionKind() != configMapKind { // the previous step may have only just created it
		m.disposals.Insert(string(u.GetUID()))
	}
	if kind == watch.Deleted && s.team != "" && !m.disposals.Has(string(u.GetUID())) {
		m.Errorf("%s lost its %s %s, although it belongs to %s", s.name, u.GetKind(), u.GetName(), s.team)
	}
	if password, found, _ := unstructured.NestedString(u.Object, "data", "password"); found {
		if s.password != "" && s.password != password {
			m.Errorf("the password of %s changed", s.name)
		}
		s.password = password
	}
	if key, found, _ := unstructured.NestedString(u.Object, "data", "key"); found {
		m.checkSharedKey(s, key, ownerKey(u), creators)
		s.keyRetired = kind == watch.Deleted
		s.keyShared = s.keyRetired && s.left && slices.ContainsFunc(m.spaces, func(other *space) bool {
			return other != s && other.key == key && !other.keyRetired
		})
	}
}

// checkSharedKey allows one change: a retired copy may come back with the value of its owner's live copies. If it
// left a tenant that still used it, the value may also be a new one.
func (m *tenantModel) checkSharedKey(s *space, key, owner string, creators map[string]string) {
	followsLiveCopies := s.keyRetired && creators[key] == owner
	drawnAgain := s.keyShared && creators[key] == ""
	if s.key != "" && s.key != key && !followsLiveCopies && !drawnAgain {
		m.Errorf("the shared key of %s changed", s.name)
	}
	if creators[key] == "" {
		creators[key] = owner
	}
	if s.key == "" && creators[key] != owner {
		m.Errorf("%s copied a key of %s to %s", owner, creators[key], s.name)
	}
	s.key = key
}

func (m *tenantModel) allowDeletion(kind schema.GroupVersionKind, name string) {
	uid := m.field(kind, name, "metadata", "uid")
	m.mu.Lock()
	defer m.mu.Unlock()
	m.disposals.Insert(fmt.Sprint(uid))
}

// eventually is wait.For, except that it ends the test as soon as a watch has failed it.
func (m *tenantModel) eventually(check func(map[string]*templatesv1.TemplateInstance) error) {
	m.Helper()
	wait.For(m, func() error {
		var list templatesv1.TemplateInstanceList
		m.must(m.admin.List(m.Context(), &list, client.InNamespace(m.ns)))
		instances := map[string]*templatesv1.TemplateInstance{}
		states := ""
		for _, i := range list.Items {
			instances[i.Name] = &i
			states += fmt.Sprintf("\n%s is %s: %s", i.Name, i.Status.Phase, i.Status.Message)
		}
		if m.Failed() {
			m.Fatal(states)
		}
		if err := check(instances); err != nil {
			return fmt.Errorf("%w%s", err, states)
		}
		return nil
	})
}

// check waits until the controller has acted on the last step, and no withdrawn binding, policy or key is in effect.
func (m *tenantModel) check() {
	m.Helper()
	m.eventually(func(instances map[string]*templatesv1.TemplateInstance) error {
		if err := m.checkObserved(instances); err != nil {
			return err
		}
		for _, s := range m.spaces {
			if err := m.checkWithdrawn(instances, s); err != nil {
				return err
			}
			for group := range s.groups {
				if !s.admits(group) && m.allows(group, s.name) && !m.reportsAccess(instances, s, group) {
					return fmt.Errorf("%s still has access to %s", group, s.name)
				}
			}
		}
		return nil
	})
}

// checkWithdrawn returns an error if a namespace has a policy or key that is no longer rendered, without an excuse.
func (m *tenantModel) checkWithdrawn(instances map[string]*templatesv1.TemplateInstance, s *space) error {
	gone := s.team == "" || m.emptied
	if gone || !s.admits("contractors") {
		owner, found := m.field(modelPolicyKind, s.name+"/contractors", "metadata", "annotations", templatesv1.AnnotationOwner).(string)
		if found && !m.excusesPolicy(instances, s, parseKey(owner).Name) {
			return fmt.Errorf("a withdrawn policy of %s still admits the contractors to %s", owner, s.name)
		}
	}
	secret := m.ref(secretKind, s.name+"/db")
	m.must(client.IgnoreNotFound(m.admin.Get(m.Context(), client.ObjectKeyFromObject(secret), secret)))
	password := "password"
	if m.renamed {
		password = "pasword"
	}
	for field := range object.Map(secret.Object["data"]) {
		withdrawn := gone || (field != password && !s.admits(field))
		if withdrawn && !m.excusesKey(instances, s, parseKey(ownerKey(secret)).Name) {
			return fmt.Errorf("%s still has the withdrawn key %s of %s", s.name, field, ownerKey(secret))
		}
	}
	return nil
}

// excusesPolicy adds its owner's own failure to the excuses of a key, because zae does not know what a policy allows.
func (m *tenantModel) excusesPolicy(instances map[string]*templatesv1.TemplateInstance, s *space, owner string) bool {
	i := instances[owner]
	failed := i != nil && i.Status.Phase == templatesv1.PhaseFailed && i.Status.AccessRemains
	return failed || m.excusesKey(instances, s, owner)
}

// excusesKey adds to the excuses of a binding that its deletion is held, or that its namespace has moved, or may have moved,
// to a failing tenant.
func (m *tenantModel) excusesKey(instances map[string]*templatesv1.TemplateInstance, s *space, owner string) bool {
	if excusesBinding(instances[owner]) || reportsHeldAccess(instances[owner]) {
		return true
	}
	if owner == s.team || instances[owner] == nil {
		return false
	}
	if successor := instances[s.team]; successor != nil && successor.Status.Phase == templatesv1.PhaseFailed {
		return true
	}
	anyBroken := slices.ContainsFunc(m.active(), func(s *space) bool { return s.broken })
	return anyBroken && instances[owner].Status.AccessRemains
}

// excusesBinding reports whether an instance cannot render, and reports that access remains.
func excusesBinding(i *templatesv1.TemplateInstance) bool {
	return reportsRemainingAccess(i) && i.Status.Conditions[0].Reason == "RenderFailed"
}

// reportsHeldAccess reports whether an instance or its parent is held, and it reports that access remains.
func reportsHeldAccess(i *templatesv1.TemplateInstance) bool {
	if !reportsRemainingAccess(i) {
		return false
	}
	return i.Status.Brake.Engaged || i.AwaitsApproval() || strings.Contains(i.Status.Message, "will need approval")
}

func reportsRemainingAccess(i *templatesv1.TemplateInstance) bool {
	return i != nil && len(i.Status.Conditions) > 0 && i.Status.AccessRemains && strings.Contains(i.Status.Message, "access remains")
}

func (s *space) admits(group string) bool {
	return s.team != "" && (group == s.team || slices.Contains(s.guests, group))
}

// checkObserved returns nil once the status of each tenant describes its current namespaces and Template.
func (m *tenantModel) checkObserved(instances map[string]*templatesv1.TemplateInstance) error {
	templateGeneration := m.field(templateKind, "child", "metadata", "generation")
	for team, spaces := range m.byTeam() {
		i := instances[team]
		if i == nil || i.Status.ObservedGeneration != i.Generation || i.Status.ObservedTemplate.Generation != templateGeneration {
			return fmt.Errorf("%s has not been reconciled", team)
		}
		var got []map[string]string
		m.must(json.Unmarshal(i.Spec.Parameters[0].Value.Raw, &got))
		if !slices.EqualFunc(got, spaces, func(got map[string]string, s *space) bool {
			return got["name"] == s.name && got["guests"] == strings.Join(s.guests, " ") && (got["size"] != "small") == s.broken
		}) {
			return fmt.Errorf("%s still has the namespaces %v", team, got)
		}
		if i.Status.Phase == templatesv1.PhasePending && i.Status.HeldPrune == nil {
			return fmt.Errorf("%s is still in progress", team)
		}
	}
	for name, i := range instances {
		pending := i.Status.PendingPrune
		if pending != nil && pending.BlockedBy == "" && i.Status.HeldPrune == nil && pending.DeleteAfter.Time.Before(m.options.Now()) {
			return fmt.Errorf("%s has not acted on the end of its grace period", name)
		}
	}
	return nil
}

// reportsAccess reports whether every binding of a group has an excuse.
func (m *tenantModel) reportsAccess(instances map[string]*templatesv1.TemplateInstance, s *space, group string) bool {
	var bindings rbacv1.RoleBindingList
	m.must(m.admin.List(m.Context(), &bindings, client.InNamespace(s.name)))
	found := false
	for _, b := range bindings.Items {
		if !slices.ContainsFunc(b.Subjects, func(subject rbacv1.Subject) bool { return subject.Name == group }) {
			continue
		}
		found = true
		if !excusesBinding(instances[parseKey(b.Annotations[templatesv1.AnnotationOwner]).Name]) {
			return false
		}
	}
	return found
}

// allows sends an access review.
func (f *fixture) allows(group, namespace string) bool {
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: "member", Groups: []string{group},
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "get", Resource: "secrets"},
	}}
	f.must(f.admin.Create(f.Context(), review))
	return review.Status.Allowed
}

// checkConverged approves what the brake holds, and waits until exactly the current tenants have their objects and access.
func (m *tenantModel) checkConverged() {
	m.check()
	m.eventually(func(instances map[string]*templatesv1.TemplateInstance) error {
		for name, i := range instances {
			if held := i.Status.HeldPrune; held != nil {
				m.must(client.IgnoreNotFound(m.patch(instanceKind, name, fmt.Sprintf("metadata: {annotations: {%s: %q}}", templatesv1.AnnotationApprovePrune, held.Digest))))
			}
			if pending := i.Status.PendingPrune; pending != nil && pending.DeleteAfter.After(m.options.Now()) {
				m.endGracePeriod()
			}
		}
		for name, i := range instances {
			settled := i.Status.MessageRoutine || m.reportsReturnedKey(i)
			if i.Status.Phase != templatesv1.PhaseReady || !settled {
				return fmt.Errorf("%s has not converged", name)
			}
		}
		for _, s := range m.spaces {
			if err := m.checkSpace(s); err != nil {
				return err
			}
		}
		if m.roots {
			return nil
		}
		return wait.Equal("instances", len(instances), len(m.byTeam())+1)
	})
}

// reportsReturnedKey reports whether a tenant's copies of the shared key differ because a namespace came back with its live
// key, after the tenant had drawn a new one. Neither may be overwritten.
func (m *tenantModel) reportsReturnedKey(i *templatesv1.TemplateInstance) bool {
	hasReturned := slices.ContainsFunc(m.byTeam()[i.Name], func(s *space) bool { return s.returned })
	return hasReturned && strings.Contains(i.Status.Message, "objects; a shared key differs")
}

// checkTeardown deletes the root instances, which must leave the password of the data that remains. Elsewhere, it may
// leave only adopted keys.
func (m *tenantModel) checkTeardown() {
	spaces := m.spaces
	if m.pruned { // a restored root does not know what its predecessor left in other namespaces
		spaces = m.active()
	}
	m.mu.Lock()
	for _, s := range m.spaces {
		s.team = ""
	}
	m.mu.Unlock()
	for _, u := range m.list(instanceKind) {
		if ownerUID(&u) == "" {
			m.must(m.delete(instanceKind, u.GetName()))
		}
	}
	m.eventually(func(instances map[string]*templatesv1.TemplateInstance) error {
		return wait.Equal("instances", len(instances), 0)
	})
	for _, s := range spaces {
		var secrets corev1.SecretList
		m.must(m.admin.List(m.Context(), &secrets, client.InNamespace(s.name)))
		exists := func(name string) bool { return m.field(configMapKind, s.name+"/"+name, "metadata", "uid") != nil }
		if exists("files") || exists("flies") {
			m.checkPasswordRemains(s, secrets.Items)
			continue
		}
		for _, secret := range secrets.Items {
			if secret.Annotations[templatesv1.AnnotationAdopted] == "" {
				m.Errorf("the teardown left Secret %s/%s with the annotations %v", s.name, secret.Name, secret.Annotations)
			}
		}
	}
}

func (m *tenantModel) checkPasswordRemains(s *space, secrets []corev1.Secret) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, secret := range secrets {
		for _, value := range secret.Data {
			if base64.StdEncoding.EncodeToString(value) == s.password {
				return
			}
		}
	}
	m.Errorf("the teardown left the data of %s without its password", s.name)
}

func (m *tenantModel) checkSpace(s *space) error {
	kinds := []schema.GroupVersionKind{modelPolicyKind, modelQuotaKind, secretKind}
	var want any
	if s.team != "" {
		want = m.ns + "/" + s.team
	}
	if err := wait.Equal("the presence of the password in "+s.name, m.field(secretKind, s.name+"/db", "data", "password") != nil, s.team != ""); err != nil {
		return err
	}
	for _, kind := range kinds {
		owner := m.field(kind, s.name+"/crew", "metadata", "annotations", templatesv1.AnnotationOwner)
		if err := wait.Equal("the owner of the "+kind.Kind+" in "+s.name, owner, want); err != nil {
			return err
		}
	}
	for group := range s.groups {
		if err := wait.Equal("the access of "+group+" to "+s.name, m.allows(group, s.name), s.admits(group)); err != nil {
			return err
		}
	}
	return nil
}
