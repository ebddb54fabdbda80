package capability

import (
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/tier"
)

// Each row sets up a cluster, checks the verdict, and then checks what Ensure and Release do about it.
func TestDetectionTable(t *testing.T) {
	t.Parallel()
	type steps []func(*fixture)
	var (
		owned          = (*fixture).install
		foreignRelease = func(f *fixture) { f.installForeign(f.d.ID, f.d.ID, "operator") }
		otherName      = func(f *fixture) { f.installForeign(f.d.ID, f.d.ID, "theirs") }
		otherNamespace = func(f *fixture) { f.installForeign(f.d.ID, f.namespace(), "operator") }
		otherChart     = func(f *fixture) { f.installForeign("not-"+f.d.ID, f.d.ID, "operator") }
		allCRDs        = func(f *fixture) { f.createCRDs("Widget", "Gadget") }
		oneCRD         = func(f *fixture) { f.createCRDs("Widget") }
		byLabels       = func(f *fixture) { f.create(f.controller("theirs")) }
		byImage        = func(f *fixture) {
			f.create(deployment(f.d.ID, "theirs", "x", "mirror.example/cache/acme/"+f.d.ID+":2"))
		}
		unrelated    = func(f *fixture) { f.create(deployment(f.d.ID, f.d.ID, "web", "nginx")) }
		deleteOurs   = func(f *fixture) { f.delete(f.controller("operator")) }
		deleteTheirs = func(f *fixture) { f.delete(f.controller("theirs")) }
		dropLabel    = func(f *fixture) {
			f.patch(&f.records()[0], `{"metadata":{"labels":{"app.kubernetes.io/managed-by":null}}}`)
		}
		dropAnnotation = func(f *fixture) { f.patch(&f.records()[0], `{"metadata":{"annotations":null}}`) }
		keepHistory    = func(f *fixture) { f.helm("uninstall", "operator", "--keep-history", "--wait") }
		interrupted    = func(f *fixture) { f.crash(1, f.ensureStep) }
		terminating    = func(f *fixture) {
			f.patch(crdMetadata(f.d.CRDs[0]), `{"metadata":{"finalizers":["test.example/hold"]}}`)
			f.delete(crdMetadata(f.d.CRDs[0]))
		}
		argoCD = func(f *fixture) {
			f.patch(f.controller("operator"), `{"metadata":{"annotations":{"argocd.argoproj.io/tracking-id":"a:apps/Deployment:b/c"}}}`)
		}
		flux = func(f *fixture) {
			f.patch(f.controller("operator"), `{"metadata":{"labels":{"kustomize.toolkit.fluxcd.io/name":"a"}}}`)
		}
		restarted = func(f *fixture) {
			f.patch(f.controller("operator"), `{"spec":{"replicas":2,"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"now"}}}}}`)
		}
		slow = func(f *fixture) { tier.Slow(f) }
	)
	for _, row := range []struct {
		name          string
		setup         steps
		provenance    Provenance
		reason, event string // after Ensure
	}{
		{"1 both marks", steps{owned}, Owned, ReasonReady, "CapabilityInstalled"},
		{"2 only the label", steps{owned, dropAnnotation}, Adopted, ReasonReady, ReasonOwnershipIncomplete},
		{"3 only the annotation", steps{owned, dropLabel}, Adopted, ReasonReady, ReasonOwnershipIncomplete},
		{"4 no marks", steps{foreignRelease}, Adopted, ReasonReady, "CapabilityAdopted"},
		{"5 other release name", steps{otherName}, Adopted, ReasonReady, "CapabilityAdopted"},
		{"6 other namespace", steps{otherNamespace}, Adopted, ReasonWorkloadNotReady, "CapabilityAdopted"},
		{"7 plain manifests", steps{allCRDs, byLabels}, Adopted, ReasonReady, "CapabilityAdopted"},
		{"8 known image", steps{allCRDs, byImage}, Adopted, ReasonReady, "CapabilityAdopted"},
		{"9 orphaned CRDs", steps{allCRDs}, Absent, ReasonReady, "CRDsReclaimed"},
		{"10 unrelated workload", steps{unrelated}, Absent, ReasonReady, "CapabilityInstalled"},
		{"11 CRDs and unrelated workload", steps{allCRDs, unrelated}, Absent, ReasonReady, "CapabilityInstalled"},
		{"12 nothing", nil, Absent, ReasonReady, "CapabilityInstalled"},
		{"13 some CRDs", steps{oneCRD, byLabels}, Adopted, ReasonCRDsIncomplete, "CapabilityAdopted"},
		{"14 controller without CRDs", steps{byLabels}, Indeterminate, ReasonCRDsMissing, "CapabilityNotReady"},
		{"15 uninstalled record", steps{slow, owned, keepHistory}, Absent, ReasonReady, "CapabilityUninstalled"},
		{"15 foreign uninstalled record", steps{slow, foreignRelease, keepHistory}, Absent, ReasonReady, "CapabilityInstalled"},
		{"16 pending record", steps{interrupted}, Owned, ReasonReady, "CapabilityRepaired"},
		{"17 controller deleted", steps{owned, deleteOurs}, Owned, ReasonReady, "CapabilityRepaired"},
		{"18 rival", steps{owned, byLabels}, Owned, ReasonReady, ReasonRivalController},
		{"18 rival prevents repair", steps{owned, deleteOurs, byLabels}, Owned, ReasonNeedsRepair, ReasonRivalController},
		{"19 other chart", steps{otherChart}, Adopted, ReasonNameOccupied, ReasonNameOccupied},
		{"20 terminating CRD", steps{allCRDs, terminating}, Indeterminate, ReasonCRDsTerminating, "CapabilityNotReady"},
		{"21 claimed CRDs", steps{otherName, deleteTheirs}, Indeterminate, ReasonCRDsClaimed, "CapabilityNotReady"},
		{"23 moved to Argo CD", steps{owned, argoCD}, Adopted, ReasonReady, ReasonManagedElsewhere},
		{"23 moved to Flux", steps{owned, flux}, Adopted, ReasonReady, ReasonManagedElsewhere},
		{"23 scaled and restarted", steps{owned, restarted}, Owned, ReasonReady, "CapabilityUninstalled"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			for _, step := range row.setup {
				step(f)
			}
			before, foreign := len(f.writes()), f.exists(f.controller("theirs"))
			f.expect(f.d, row.provenance)
			f.start()
			f.ensure(row.reason)
			f.release()
			ours := row.provenance == Owned || row.provenance == Absent
			if !ours {
				f.ensure(row.reason) // must not repeat events
			}
			f.expectOnce(row.event)
			if writes := f.writes()[before:]; (len(writes) > 0) != ours {
				t.Errorf("the audit log has writes %v for a capability that is %s", writes, row.provenance)
			}
			if ours && (len(f.records()) > 0 || f.exists(f.controller("operator")) || !f.exists(crdMetadata(f.d.CRDs[0]))) {
				t.Error("Release must remove the record and the controller, and keep the CRDs")
			}
			if foreign && !f.exists(f.controller("theirs")) {
				t.Error("the user's controller was deleted")
			}
		})
	}
}

func TestDetect_FailedReadIsNotAbsent(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for _, path := range []string{f.d.ID + "/secrets", "/customresourcedefinitions/"} {
		f.intercept = func(req *http.Request) error { return failIf(strings.Contains(req.URL.Path, path)) }
		f.start()
		if s, err := f.m.Ensure(t.Context(), f.d.ID); fault.CodeOf(err) != fault.Cluster {
			t.Errorf("%s: Ensure returned %+v, %v", path, s, err)
		}
		if result, err := f.m.Release(t.Context(), f.d.ID); result.Done || err == nil {
			t.Errorf("%s: Release returned %+v, %v", path, result, err)
		}
	}

	var synced atomic.Bool
	f.intercept = func(req *http.Request) error {
		return failIf(synced.Load() && strings.HasSuffix(req.URL.Path, "/daemonsets"))
	}
	f.start()
	<-f.m.synced
	synced.Store(true)
	f.expectContains(f.ensure(ReasonInstallFailed).Message, "cannot detect")
	if writes := f.writes(); len(writes) > 0 {
		t.Errorf("wrote %v", writes)
	}

	unprivileged := rest.CopyConfig(f.config)
	unprivileged.Impersonate.UserName = "guest"
	if _, err := Scan(t.Context(), unprivileged, f.opts.Catalog, helmrelease.DefaultMarks()); fault.CodeOf(err) != fault.Forbidden {
		t.Errorf("Scan without permissions returned %v", err)
	}
}

func failIf(condition bool) error {
	if condition {
		return errors.New("injected failure")
	}
	return nil
}
