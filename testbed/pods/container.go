package pods

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// bwrapArgs translates a pod template into bubblewrap arguments. It supports the fields that zae's chart uses, except
// hostAliases and resources.
func (r *Runner) bwrapArgs(ctx context.Context, p *pod) ([]string, error) {
	c := p.container()
	root, image, err := r.pull(ctx, c.Image)
	if err != nil {
		return nil, err
	}
	user, group, _ := strings.Cut(image.User, ":")
	if s := p.template.Spec.SecurityContext; s != nil && s.RunAsUser != nil {
		user = fmt.Sprint(*s.RunAsUser)
	}
	if user == "" || user == "0" {
		return nil, errors.New("the container would run as root")
	}
	mounts, err := r.mounts(ctx, p)
	if err != nil {
		return nil, err
	}
	args := append([]string{
		"--unshare-user", "--uid", user, "--gid", cmp.Or(group, "0"), "--cap-drop", "ALL", "--unshare-pid", "--as-pid-1",
		"--clearenv", "--chdir", image.WorkingDir, "--bind", root, "/", "--proc", "/proc", "--dev", "/dev",
	}, mounts...)
	if s := c.SecurityContext; s != nil && s.ReadOnlyRootFilesystem != nil && *s.ReadOnlyRootFilesystem {
		args = append(args, "--remount-ro", "/")
	}
	env, err := r.environment(ctx, p)
	if err != nil {
		return nil, err
	}
	var references []string
	for _, variable := range slices.Concat(image.Env, env) {
		name, value, _ := strings.Cut(variable, "=")
		args, references = append(args, "--setenv", name, value), append(references, "$("+name+")", value)
	}
	for _, arg := range slices.Concat(image.Entrypoint, c.Args) {
		args = append(args, strings.NewReplacer(references...).Replace(arg))
	}
	return args, nil
}

func (r *Runner) environment(ctx context.Context, p *pod) ([]string, error) {
	host, port, err := net.SplitHostPort(strings.TrimPrefix(r.bed.APIServer, "https://"))
	if err != nil {
		return nil, err
	}
	env := []string{"KUBERNETES_SERVICE_HOST=" + host, "KUBERNETES_SERVICE_PORT=" + port}
	fields := map[string]string{"metadata.namespace": p.key.Namespace, "metadata.name": p.key.Name}
	for _, v := range p.container().Env {
		switch from := v.ValueFrom; {
		case from == nil:
		case from.FieldRef != nil && fields[from.FieldRef.FieldPath] != "":
			v.Value = fields[from.FieldRef.FieldPath]
		case from.SecretKeyRef != nil:
			secret, err := r.kube.CoreV1().Secrets(p.key.Namespace).Get(ctx, from.SecretKeyRef.Name, metav1.GetOptions{})
			if err != nil {
				return nil, err
			}
			v.Value = string(secret.Data[from.SecretKeyRef.Key])
		default:
			return nil, fmt.Errorf("variable %s has an unsupported source", v.Name)
		}
		env = append(env, v.Name+"="+v.Value)
	}
	return env, nil
}

func (r *Runner) mounts(ctx context.Context, p *pod) (args []string, err error) {
	dirs := map[string]string{}
	for _, v := range p.template.Spec.Volumes {
		if dirs[v.Name], err = r.volume(ctx, p, v); err != nil {
			return nil, fmt.Errorf("volume %s: %w", v.Name, err)
		}
	}
	for _, m := range p.container().VolumeMounts {
		bind := "--bind"
		if m.ReadOnly {
			bind = "--ro-bind"
		}
		args = append(args, bind, dirs[m.Name], m.MountPath)
	}
	if mount := p.template.Spec.AutomountServiceAccountToken; mount != nil && !*mount {
		return args, nil
	}
	dir := filepath.Join(p.dir, "serviceaccount")
	return append(args, "--ro-bind", dir, "/var/run/secrets/kubernetes.io/serviceaccount"), r.writeToken(ctx, p, dir)
}

// volume returns a directory with the volume's content.
func (r *Runner) volume(ctx context.Context, p *pod, v corev1.Volume) (string, error) {
	dir := filepath.Join(p.dir, "volumes", v.Name)
	switch {
	case v.EmptyDir != nil:
		return dir, os.MkdirAll(dir, 0o700)
	case v.PersistentVolumeClaim != nil:
		return r.ClaimDir(ctx, p.key.Namespace, v.PersistentVolumeClaim.ClaimName)
	case v.ConfigMap != nil:
		source, err := r.kube.CoreV1().ConfigMaps(p.key.Namespace).Get(ctx, v.ConfigMap.Name, metav1.GetOptions{})
		if err != nil {
			return "", err
		}
		return dir, writeFiles(dir, source.Data)
	case v.Secret != nil:
		source, err := r.kube.CoreV1().Secrets(p.key.Namespace).Get(ctx, v.Secret.SecretName, metav1.GetOptions{})
		if err != nil {
			return "", err
		}
		return dir, writeFiles(dir, source.Data)
	}
	return "", errors.New("unsupported type")
}

// ClaimDir returns the directory with a PVC's data. A recreated PVC starts empty.
func (r *Runner) ClaimDir(ctx context.Context, namespace, name string) (string, error) {
	claim, err := r.kube.CoreV1().PersistentVolumeClaims(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	dir := filepath.Join(r.dir, string(claim.UID))
	return dir, os.MkdirAll(dir, 0o700)
}

func (r *Runner) writeToken(ctx context.Context, p *pod, dir string) error {
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(24 * 60 * 60))}}
	token, err := r.kube.CoreV1().ServiceAccounts(p.key.Namespace).CreateToken(ctx, p.template.Spec.ServiceAccountName, request, metav1.CreateOptions{})
	if err != nil {
		return err
	}
	ca, err := os.ReadFile(r.bed.CAFile)
	if err != nil {
		return err
	}
	return writeFiles(dir, map[string]string{"token": token.Status.Token, "ca.crt": string(ca), "namespace": p.key.Namespace})
}

func writeFiles[T string | []byte](dir string, files map[string]T) error {
	err := os.MkdirAll(dir, 0o700)
	for name, data := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), []byte(data), 0o600))
	}
	return err
}
