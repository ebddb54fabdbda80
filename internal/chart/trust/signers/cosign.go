package signers

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"strings"

	"github.com/sigstore/sigstore-go/pkg/bundle"
	"github.com/sigstore/sigstore-go/pkg/verify"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart/trust"
)

// signPredicate is the type of the statement that cosign sign puts in a bundle.
const signPredicate = "https://sigstore.dev/cosign/sign/v1"

// cosignSignature is a signature in either of cosign's formats.
type cosignSignature struct {
	bundle *bundle.Bundle
	// artifact returns what the bundle must sign. Its result can be used once.
	artifact func() verify.ArtifactPolicyOption
}

func (r *signerSet) verifyCosign(s trust.Signature) (v1alpha1.ChartSignature, error) {
	parse := parseBundle
	if s.Format == trust.SimpleSigning {
		parse = parseSimpleSigning
	}
	signature, err := parse(s)
	if err != nil {
		return v1alpha1.ChartSignature{}, err
	}
	for _, key := range r.keys {
		if key.signed(signature) {
			return v1alpha1.ChartSignature{Method: v1alpha1.SignedWithKey, Signer: key.name}, nil
		}
	}
	if r.keyless == nil || signature.bundle.GetVerificationMaterial().GetPublicKey() != nil {
		return v1alpha1.ChartSignature{}, errUntrusted
	}
	return r.keyless.verify(signature)
}

// parseBundle accepts a bundle that signs the manifest, either directly or with cosign's statement. The verifier checks
// the digest again; checking it here gives a precise error.
func parseBundle(s trust.Signature) (cosignSignature, error) {
	b := &bundle.Bundle{}
	digestHex := strings.TrimPrefix(s.Digest, "sha256:")
	digest, err := hex.DecodeString(digestHex)
	if err != nil || b.UnmarshalJSON(s.Data) != nil {
		return cosignSignature{}, errMalformed
	}
	covered := bytes.Equal(b.GetMessageSignature().GetMessageDigest().GetDigest(), digest)
	if envelope, err := b.Envelope(); err == nil {
		statement, err := envelope.Statement()
		if err != nil {
			return cosignSignature{}, errMalformed
		}
		if statement.GetPredicateType() != signPredicate {
			return cosignSignature{}, trust.ErrAttestation
		}
		for _, subject := range statement.GetSubject() {
			covered = covered || subject.GetDigest()["sha256"] == digestHex
		}
	}
	if !covered {
		return cosignSignature{}, errOtherChart
	}
	return cosignSignature{b, func() verify.ArtifactPolicyOption { return verify.WithArtifactDigest("sha256", digest) }}, nil
}

// The annotations of a simple signing layer.
const (
	annotationSignature   = "dev.cosignproject.cosign/signature"
	annotationCertificate = "dev.sigstore.cosign/certificate"
	annotationLogEntry    = "dev.sigstore.cosign/bundle"
	annotationTimestamp   = "dev.sigstore.cosign/rfc3161timestamp"
)

type object = map[string]any

// parseSimpleSigning checks that the payload names the manifest, and converts the layer to a bundle that signs the
// payload.
func parseSimpleSigning(s trust.Signature) (cosignSignature, error) {
	var payload struct {
		Critical struct {
			Type  string `json:"type"`
			Image struct {
				Digest string `json:"docker-manifest-digest"`
			} `json:"image"`
		} `json:"critical"`
	}

	if json.Unmarshal(s.Data, &payload) != nil || payload.Critical.Type != "cosign container image signature" {
		return cosignSignature{}, errMalformed
	}
	if payload.Critical.Image.Digest != s.Digest {
		return cosignSignature{}, errOtherChart
	}

	material, err := verificationMaterial(s.Annotations)
	if err != nil {
		return cosignSignature{}, errMalformed
	}

	sum := sha256.Sum256(s.Data)
	encoded, err := json.Marshal(object{
		"mediaType":            "application/vnd.dev.sigstore.bundle+json;version=0.1", // later versions need an inclusion proof
		"verificationMaterial": material,
		"messageSignature": object{
			"messageDigest": object{"algorithm": "SHA2_256", "digest": sum[:]},
			"signature":     s.Annotations[annotationSignature],
		},
	})
	b := &bundle.Bundle{}
	if err != nil || b.UnmarshalJSON(encoded) != nil {
		return cosignSignature{}, errMalformed
	}

	return cosignSignature{b, func() verify.ArtifactPolicyOption { return verify.WithArtifact(bytes.NewReader(s.Data)) }}, nil
}

// verificationMaterial converts the certificate, log entry and timestamp of a layer. Without a certificate, only the key
// counts.
func verificationMaterial(annotations map[string]string) (object, error) {
	certificate, _ := pem.Decode([]byte(annotations[annotationCertificate]))
	if certificate == nil {
		return object{"publicKey": object{}}, nil
	}
	material := object{"x509CertificateChain": object{"certificates": []object{{"rawBytes": certificate.Bytes}}}}
	if text := annotations[annotationLogEntry]; text != "" {
		entry, err := logEntry(text)
		if err != nil {
			return nil, err
		}
		material["tlogEntries"] = []object{entry}
	}
	if text := annotations[annotationTimestamp]; text != "" {
		var timestamp struct{ SignedRFC3161Timestamp []byte }
		if err := json.Unmarshal([]byte(text), &timestamp); err != nil {
			return nil, err
		}
		material["timestampVerificationData"] = object{"rfc3161Timestamps": []object{{"signedTimestamp": timestamp.SignedRFC3161Timestamp}}}
	}
	return material, nil
}

func logEntry(text string) (object, error) {
	var entry struct {
		SignedEntryTimestamp []byte
		Payload              struct {
			Body                     []byte
			IntegratedTime, LogIndex int64
			LogID                    string
		}
	}
	if err := json.Unmarshal([]byte(text), &entry); err != nil {
		return nil, err
	}
	var body struct{ Kind, APIVersion string }
	if err := json.Unmarshal(entry.Payload.Body, &body); err != nil {
		return nil, err
	}
	logID, err := hex.DecodeString(entry.Payload.LogID)
	return object{
		"logIndex":          entry.Payload.LogIndex,
		"logId":             object{"keyId": logID},
		"kindVersion":       object{"kind": body.Kind, "version": body.APIVersion},
		"integratedTime":    entry.Payload.IntegratedTime,
		"inclusionPromise":  object{"signedEntryTimestamp": entry.SignedEntryTimestamp},
		"canonicalizedBody": entry.Payload.Body,
	}, err
}
