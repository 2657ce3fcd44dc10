#!/bin/sh
# Installs chibo as a service, or another version of it: sudo sh install.sh chibo-….whl
# Settings and data stay as they are. The version in use serves on until the new one is complete,
# and as long as a session is held, unless `--now` follows the file.
set -eu

fail() {
	printf '%s\n' "$*" >&2
	exit 1
}

wheel=${1:-} now=${2:-}
if [ ! -f "$wheel" ] || [ "${now:---now}" != --now ]; then
	fail 'Cho biết một tệp cài đặt, do `make wheel` dựng: sudo sh install.sh chibo-….whl'
fi
[ "$(id -u)" = 0 ] || fail "Cần quyền quản trị máy: sudo sh $0 $wheel"
[ -d /run/systemd/system ] || fail 'Cần một máy Linux chạy systemd.'
if [ -z "${PYTHON:-}" ] && ! python3.15 -c 'import ensurepip' 2> /dev/null &&
	command -v apt-get > /dev/null; then
	apt-get update -q
	# Where the system has no such package, the check below says what to do.
	apt-get install -qy --no-install-recommends python3.15-venv 2> /dev/null || true
fi
python=${PYTHON:-$(command -v python3.15 || echo python3)}
# As another account: the service cannot run a Python that lies in somebody's home folder.
runuser -u nobody -- "$python" -c 'import sys; sys.exit(sys.version_info[:2] != (3, 15))' ||
	fail "Cần Python 3.15 mà mọi tài khoản đều chạy được. Cài rồi chạy lại: sudo PYTHON=/opt/python/bin/python3.15 sh $0 $wheel"
"$python" -c 'import sys, zipfile; sys.exit(bool(zipfile.ZipFile(sys.argv[1]).testzip()))' \
	"$wheel" 2> /dev/null || fail "Tệp $wheel không nguyên vẹn. Chép lại tệp này rồi chạy lại."
optional() { # what does not work without them, then the packages
	lacking=$1
	shift
	{ [ -n "${updated:-}" ] || apt-get update -q; } && updated=yes &&
		apt-get install -qy --no-install-recommends "$@" ||
		echo "Chưa cài được $1: $lacking. Các việc khác vẫn chạy." >&2
}
command -v ffmpeg > /dev/null || optional 'chưa dựng được bản ghi thành phim' ffmpeg
command -v soffice > /dev/null || optional 'chưa chuyển được tệp Word, Excel, PowerPoint' \
	libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-math-nogui
# Installations of earlier releases have LibreOffice without Math.
registry=/usr/lib/libreoffice/share/registry
[ ! -e $registry/writer.xcd ] || [ -e $registry/math.xcd ] ||
	optional 'công thức có thể thiếu trên trang' libreoffice-math-nogui
fc-list 2> /dev/null | grep -q Carlito && fc-list :lang=vi | grep -q 'Liberation Serif' ||
	optional 'tệp Word có thể lệch trang' fonts-liberation2 fonts-crosextra-carlito fonts-dejavu-core
tesseract --list-langs 2> /dev/null | grep -qx vie ||
	optional 'chưa đọc được chữ từ bản quét' tesseract-ocr tesseract-ocr-vie

base=/opt/chibo
new=$base/$(sha256sum "$wheel" | cut -c 1-12)
old=$(readlink $base/current || true)
packaged=$new/wheel/server/packaging
umask 022

# Its own package comes last. One that was left unfinished, or whose Python is gone, is made anew.
if ! "$new/bin/chibo" --help > /dev/null 2>&1; then
	echo "Đang cài vào $new, mất vài phút..."
	rm -rf "$new"
	"$python" -m venv "$new"
	"$python" -m zipfile -e "$wheel" "$new/wheel"
	pip() { "$new/bin/pip" --quiet --disable-pip-version-check install "$@"; }
	pip --require-hashes -r "$packaged/requirements.txt"
	pip --no-deps "$wheel"
fi

# The SIP gateway, once the settings turn it on. Releases before 0.3.0 have none.
sip=$packaged/requirements-sip.txt
if [ -f "$sip" ] && grep -Eqs "^[[:space:]]*CHIBO_SIP=[\"']?on" /etc/chibo/chibo.env; then
	# The package's own service would listen on every address.
	command -v kamailio > /dev/null || systemctl --quiet mask kamailio
	dpkg -s kamailio-tls-modules espeak-ng > /dev/null 2>&1 ||
		optional 'cổng SIP chưa chạy' kamailio kamailio-tls-modules espeak-ng
	"$new/bin/pip" --quiet --disable-pip-version-check install --no-deps --require-hashes -r "$sip" ||
		echo 'Chưa cài được sippy: cổng SIP chưa chạy. Các việc khác vẫn chạy.' >&2
fi

id chibo > /dev/null 2>&1 ||
	useradd --system --user-group --home-dir /var/lib/chibo --shell /usr/sbin/nologin chibo
install -d -m 700 -o chibo -g chibo /var/lib/chibo /var/backups/chibo
# What root left there, running an earlier version. Where symbolic links lead stays as it is.
chown -hRP chibo:chibo /var/lib/chibo /var/backups/chibo
install -d -m 750 -g chibo /etc/chibo

# A first installation creates no database, because a restore may follow. The first start migrates.
if [ -f /etc/chibo/chibo.env ] && [ -n "$old" ] && [ "$old" != "$new" ]; then
	migrate() { HOME=/var/lib/chibo runuser -u chibo -- "$new/bin/chibo" migrate "$@"; }
	[ "$now" = --now ] || migrate --ask || fail 'Bản đang dùng vẫn chạy như trước.'
	systemctl stop chibo
	migrate $now || {
		systemctl start chibo
		fail 'Không nâng cấp được. Bản cũ đã chạy lại.'
	}
fi
install -m 644 "$packaged/chibo.service" /etc/systemd/system/chibo.service
[ ! -f "$packaged/chibo@.service" ] || # releases before 0.5.0 have none
	install -m 644 "$packaged/chibo@.service" /etc/systemd/system/chibo@.service
# Signing tokens are open to one group, which the service joins only if it is to use them.
if [ -f "$packaged/chibo-token.rules" ]; then # releases before 0.3.0 have none
	groupadd --system --force chibo-token
	install -D -m 644 "$packaged/chibo-token.rules" /etc/polkit-1/rules.d/60-chibo-token.rules
	! grep -qs '^[[:space:]]*CHIBO_PKCS11_MODULE=.*[[:alnum:]]' /etc/chibo/chibo.env ||
		usermod -aG chibo-token chibo
fi
install -m 755 "$packaged/chibo.sh" /usr/local/bin/chibo
# Sound and pictures that wait for a processor; the kernel's own bound keeps some 25 ms of them. A
# container may not set it.
echo net.core.rmem_max=33554432 > /etc/sysctl.d/60-chibo.conf
sysctl -q -p /etc/sysctl.d/60-chibo.conf 2> /dev/null || true
ln -sfn "$new" $base/current
doc=/usr/local/share/doc
mkdir -p $doc
ln -sfn $base/current/share/doc/chibo $doc/chibo
# The one before stays, so that the way back needs no network.
find $base -mindepth 1 -maxdepth 1 -type d ! -path "$new" ! -path "$old" -exec rm -rf {} +

systemctl daemon-reload
manual=$doc/chibo/docs/operating/vi/README.md # releases before 0.3.0 have none
[ ! -f $manual ] || echo "Sổ tay quản trị: $manual"
if [ ! -f /etc/chibo/chibo.env ]; then
	echo 'Đã cài xong. Bước tiếp theo: sudo chibo setup'
elif systemctl --quiet is-enabled chibo; then
	systemctl start chibo
	echo 'Đã cài xong và khởi động. Kiểm tra: sudo chibo check'
else
	echo 'Đã cài xong. Khởi động: sudo systemctl enable --now chibo'
fi
