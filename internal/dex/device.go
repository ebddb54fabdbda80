package dex

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DeviceCallback is the path at which Dex completes the sign-in of a device.
const DeviceCallback = "/device/callback"

// IsDeviceCode reports whether an unused authorization code was issued for DeviceCallback.
func (s Storage) IsDeviceCode(ctx context.Context, code string) (bool, error) {
	list := NewList("AuthCode")
	if err := s.Client.List(ctx, list, client.InNamespace(s.Namespace)); err != nil {
		return false, s.Fault(err)
	}
	for _, object := range list.Items {
		if object.GetName() == code {
			return object.Object["redirectURI"] == DeviceCallback, nil
		}
	}
	return false, nil
}
