"""Routes for sign-in, second factors and account recovery."""

from server.accounts.identity import api, passkey_alone, passkeys, recovery, single_sign_on
from server.accounts.identity.activity import report_activity
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/installation", Who.ANYONE, api.installation),
    Route("POST", "/api/sign-in/password", Who.ANYONE, api.give_password, logs="sign_in.password"),
    Route("POST", "/api/sign-in/factor", Who.PASSWORD_GIVEN, api.give_factor, logs="sign_in.*"),
    Route("POST", "/api/sign-in/totp", Who.PASSWORD_GIVEN, api.begin_totp),
    Route("POST", "/api/sign-in/totp/confirm", Who.PASSWORD_GIVEN, api.confirm_totp, logs="factor.totp"),
    Route("POST", "/api/sign-in/passkey/question", Who.PASSWORD_GIVEN, passkeys.authentication_options, when_locked="open"),
    Route("POST", "/api/sign-in/passkey", Who.PASSWORD_GIVEN, passkeys.sign_in, logs="sign_in.*"),
    Route("POST", "/api/sign-in/passkey-alone/question", Who.ANYONE, passkey_alone.authentication_options),
    Route("POST", "/api/sign-in/passkey-alone", Who.ANYONE, passkey_alone.enter, logs="sign_in.passkey_alone"),
    Route("POST", "/api/sign-in/new-passkey/question", Who.PASSWORD_GIVEN, passkeys.registration_options),
    Route("POST", "/api/sign-in/new-passkey", Who.PASSWORD_GIVEN, passkeys.register_passkey, logs="factor.given_passkey"),
    Route("POST", "/api/sign-in/sso", Who.ANYONE, single_sign_on.begin_sign_in),
    Route("POST", "/api/sign-in/sso/callback", Who.ANYONE, single_sign_on.finish_sign_in, logs="sign_in.sso*"),
    Route("POST", "/api/sign-out", Who.PASSWORD_GIVEN, api.sign_out, logs="sign_in.end", when_locked="open"),
    Route("GET", "/api/me", Who.SIGNED_IN, api.me, when_locked="open"),
    Route("POST", "/api/me/activity", Who.SIGNED_IN, report_activity, when_locked="open"),
    Route("POST", "/api/me/factor", Who.SIGNED_IN, api.prove_factor, logs="sign_in.step_up", when_locked="open"),
    Route("POST", "/api/me/passkey", Who.SIGNED_IN, passkeys.prove, logs="sign_in.step_up", when_locked="open"),
    Route("GET", "/api/me/factors", Who.SIGNED_IN, api.list_factors, when_locked="refused"),
    Route("PUT", "/api/me/factors/{factor_id}", Who.SIGNED_IN, api.rename_factor, when_locked="refused"),
    Route("DELETE", "/api/me/factors/{factor_id}", Who.SIGNED_IN, api.remove_factor, logs="factor.remove", when_locked="refused"),
    Route("POST", "/api/me/recovery-codes", Who.SIGNED_IN, api.create_recovery_codes, logs="factor.recovery", when_locked="refused"),
    Route("POST", "/api/me/recovery-codes/decline", Who.SIGNED_IN, api.decline_recovery_codes, when_locked="refused"),
    Route("GET", "/api/me/sso", Who.SIGNED_IN, single_sign_on.show_link, when_locked="refused"),
    Route("POST", "/api/me/sso", Who.SIGNED_IN, single_sign_on.begin_link, when_locked="refused"),
    Route("POST", "/api/me/sso/callback", Who.SIGNED_IN, single_sign_on.finish_link, logs="sso.link"),
    Route("DELETE", "/api/me/sso", Who.SIGNED_IN, single_sign_on.remove_link, logs="sso.unlink", when_locked="refused"),
    Route("POST", "/api/me/password", Who.SIGNED_IN, api.change_password, logs="password.change", when_locked="refused"),
    Route("GET", "/api/me/sign-ins", Who.SIGNED_IN, api.list_sign_ins, when_locked="refused"),
    Route("DELETE", "/api/me/sign-ins/{sign_in_id}", Who.SIGNED_IN, api.revoke_sign_in, logs="sign_in.revoke", when_locked="refused"),
    Route("POST", "/api/one-time-link", Who.ANYONE, recovery.use_one_time_link, logs="link.*"),
    Route("POST", "/api/members/{member_id}/invitation", Who.INVITER_OF_MEMBER, recovery.invite, logs="invite"),
    Route("POST", "/api/members/{member_id}/card", Who.SECRETARY_OF_MEMBER, recovery.issue_card, logs="factor.card"),
    Route("POST", "/api/members/{member_id}/reset", Who.SECRETARY_OF_MEMBER, recovery.request_reset, logs="reset.request"),
    Route("GET", "/api/admin/resets", Who.ANY_ADMINISTRATOR, recovery.list_resets),
    Route("POST", "/api/admin/resets/{reset_id}/approve", Who.ANY_ADMINISTRATOR, recovery.approve_reset, StepUp.RECENT, logs="reset.approve"),
]  # fmt: skip
