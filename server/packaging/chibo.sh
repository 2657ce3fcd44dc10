#!/bin/sh
# What root does here is done as the service's user, who must be able to read what it leaves. Only
# `setup` and `move-database` write where that user may not.
chibo=/opt/chibo/current/bin/chibo
case " $* " in
*" setup "* | *" move-database "*) ;;
*) [ "$(id -u)" != 0 ] || HOME=/var/lib/chibo exec runuser -u chibo -- $chibo "$@" ;;
esac
exec $chibo "$@"
