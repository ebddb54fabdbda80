package template

import (
	"bytes"
	"context"
	"maps"
	"reflect"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// publisher builds the result of one pass, and shares it with the other instances.
type publisher struct {
	result

	results   *results
	instances instanceCache
	schedule  scheduler
	instance  *templatesv1.TemplateInstance
	version   templatesv1.ObservedTemplate
	start     time.Time

	renderPublished   bool // see publishRendered
	childrenPublished bool // see publishApplied
}

func (p *publisher) publish() {
	p.uid = p.instance.UID
	p.generation = p.instance.Generation
	p.template = p.version
	p.retired = p.instance.Retired()
	p.results.publish(p.instance.Key(), p.result, p.start)
}

func versionOf(t *templatesv1.Template) templatesv1.ObservedTemplate {
	return templatesv1.ObservedTemplate{UID: t.UID, Generation: t.Generation}
}

// publishRendered precedes the first write, so that no child acts on its new spec while a sibling still has the old one.
func (p *publisher) publishRendered(desired *render, objects []byte) {
	prunes := !p.instance.Spec.Suspend
	if prunes != p.prunes || p.retired || !bytes.Equal(objects, p.objects) {
		p.progress = rendered
		p.children = nil
		p.unwritten = ""
	}
	p.objects = objects
	p.ids = desired.ids
	p.outdated = false
	p.prunes = prunes
	p.renderPublished = true
	p.publish()
}

// publishApplied records which versions of its children the instance has written.
func (p *publisher) publishApplied(written manifest.Set) {
	p.children = map[string]childVersion{}
	for _, o := range written {
		child := o.Unstructured()
		p.children[o.QualifiedID().Key()] = childVersion{child.GetUID(), child.GetGeneration()}
	}
	p.unwritten = p.firstUnwrittenChild()
	p.childrenPublished = true
	p.progress = max(p.progress, applied)
	p.publish()
}

func (p *publisher) firstUnwrittenChild() string {
	for _, id := range p.ids {
		if _, written := p.children[id.Key()]; template.IsInstance(id) && !written {
			return id.Key()
		}
	}
	return ""
}

// publishOutcome completes the result of a pass that ended with err.
func (p *publisher) publishOutcome(err error) {
	if !p.renderPublished {
		p.outdated = err != nil
		p.prunes = false
		p.children = nil
		p.unwritten = ""
	} else if !p.childrenPublished && p.prunes {
		p.children = nil
		p.unwritten = p.firstUnwrittenChild()
	}
	p.progress = finished
	last := p.results.get(p.instance)
	p.publish()
	if parent := p.instance.Parent(); parent != "" && !reflect.DeepEqual(last.obsolete, p.obsolete) {
		p.schedule.wake(parent)
	}
}

// publishData shares the count of the applied data, and has the ancestors count again if it has changed. One with
// sync: once does not watch its children.
func (p *publisher) publishData(ctx context.Context, count template.DataCount) {
	changed := !maps.Equal(count, p.data)
	p.data = count
	if !changed {
		return
	}

	p.publish()
	lineage := p.instances.lineage(ctx, p.instance)
	for _, key := range lineage[:len(lineage)-1] {
		delay := recountDelay(p.results.byInstanceKey(key).result)
		p.schedule.wakeAfter(key, delay)
	}
}

// publishVerdict lets the children act on a verdict.
func (p *publisher) publishVerdict(verdict prune.Verdict) {
	if !reflect.DeepEqual(verdict, p.verdict) {
		p.verdict = verdict
		p.publish()
	}
}
