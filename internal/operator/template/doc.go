// Package template is the controller for Template and TemplateInstance resources. It feeds the renderer from shared
// watches, applies the result, and serves the admission webhook for strict sync. Start reading at Reconcile.
//
// A pass reconciles one instance in these stages:
//
//	Stage       Input                                       Result
//	renderer    the instance, its Template and its sources  render
//	observer    render, the recorded scopes                 observation
//	keyStore    render, observation                         liveKeys, which holds the KeyPlan
//	writer      render, observation, liveKeys               changeset, and then apply.Report
//	pruner      render, observation, a prune.Mode           pruning, which holds the prune.Plan
//	childBrake  the results of the children                 prune.Verdict
//
// A suspended instance stops after the dry run, and reports a plan. After a failure, the pass observes again, and the writer
// and the pruner only revoke access. A retirement and a teardown observe and prune with an empty render.
//
// The stages record the objects that fail in a failureSet. A statusReport describes the outcome, an instanceStore writes
// it to the instance, and a publisher shares it with the other instances.
package template
