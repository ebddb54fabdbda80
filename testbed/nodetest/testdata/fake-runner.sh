#!/usr/bin/env bash
# fake-runner.sh PACKAGES SCRIPT: imitates a GitHub runner in new namespaces, with the real systemd-resolved, and runs the
# steps of hack/k3s-runner that need no internet. PACKAGES has the unpacked Debian packages.
set -euo pipefail
[ $$ -eq 1 ] || exec unshare --net --mount --pid --mount-proc --fork --kill-child bash "$0" "$@"
packages=$1
script=$2

mount -t tmpfs tmpfs /run
mkdir -p /run/{bin,dbus,systemd,temp}
cp -a /etc /run/etc
mount --bind /run/etc /etc
mount -t tmpfs tmpfs /usr/local/share/ca-certificates
mount -o remount,bind,ro /
rm -rf /etc/resolv.conf /etc/ca-certificates/update.d/*
echo 'nameserver 127.0.0.53' >/etc/resolv.conf
echo 'systemd-resolve:x:990:990::/:/bin/false' >>/etc/passwd
ln -s /usr/bin/env /run/bin/sudo
PATH=/run/bin:$packages/usr/bin:$packages/usr/lib/systemd:$packages/lib/systemd:/usr/sbin:/usr/bin
LD_LIBRARY_PATH=$(echo "$packages"/usr/lib/*/systemd)
export PATH LD_LIBRARY_PATH TMPDIR=/run/temp RUNNER_TEMP=/run/temp RUNNER_ENVIRONMENT=github-hosted GITHUB_ENV=/run/temp/env

ip link add eth0 type veth peer name eth0-peer
ip address add 10.1.0.4/24 dev eth0
for link in lo eth0 eth0-peer; do ip link set "$link" up; done

# The network's own DNS server gives every name a documentation address.
pebble-challtestsrv -dns01=10.1.0.4:5353 -management=127.0.0.1:9055 -http01= -https01= -tlsalpn01= -defaultIPv4=203.0.113.1 -defaultIPv6= >&2 &
cat >/run/dbus.conf <<EOF
<busconfig><listen>unix:path=/run/dbus/system_bus_socket</listen><policy context="default">
<allow user="*"/><allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>
EOF
dbus-daemon --config-file=/run/dbus.conf --fork
systemd-resolved &
timeout 60 bash -c 'until resolvectl dns eth0 10.1.0.4:5353; do sleep 0.2; done'

for step in dns acme registry settings; do "$script" "$step" >&2; done

# A wrong set-up makes the two servers race, so one name of each kind would not show it.
for domain in example.test example.org; do
  for i in {1..20}; do getent ahostsv4 "host$i.$domain"; done | awk -v domain="$domain" '{ print domain, $1 }' | sort -u
done
# shellcheck source=/dev/null
. "$GITHUB_ENV"
curl -fsS -X POST -w 'upload %{http_code}\n' "https://$ZAE_TEST_REGISTRY/v2/tools/blobs/uploads/"
jq -r .certificates.serverCA "$ZAE_TEST_VALUES" >/run/ca.crt
curl -fsS --cacert /run/ca.crt "$(jq -r .certificates.server "$ZAE_TEST_VALUES")" | jq -r .newOrder
