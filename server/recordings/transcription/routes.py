"""Routes for transcripts and captions."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, StepUp, Who
from server.recordings.transcription import api, captions, recogniser_api, replicas
from server.recordings.transcription.replicas import MAX_TRANSCRIPT_BYTES

ROUTES = [
    Route("POST", "/api/scribe/jobs", Who.WORKER, recogniser_api.list_jobs),
    Route("POST", "/api/scribe/{session_id}/sound", Who.WORKER, recogniser_api.read_audio_segment),
    Route("POST", "/api/scribe/{session_id}/text", Who.WORKER, recogniser_api.receive_track_text, max_body=1024 * 1024),
    Route("POST", "/api/scribe/{session_id}/captions", Who.WORKER, captions.receive_captions),
    Route("POST", "/api/scribe/{session_id}/finished", Who.WORKER, recogniser_api.finish_transcription),
    Route("GET", "/api/sessions/{session_id}/recognition", Who.PARTICIPANT, api.show_transcription_status, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/captions", Who.PARTICIPANT, captions.live_captions),
    Route("GET", "/api/sessions/{session_id}/missed", Who.PARTICIPANT, captions.show_missed_speech, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard", Who.PARTICIPANT, api.for_chair_or_secretary(api.show_transcript), rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/heard/advice", Who.PARTICIPANT, api.for_chair_or_secretary(api.ask_advice), rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/heard/lines/{line}", Who.PARTICIPANT, api.for_chair_or_secretary(api.correct_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard/lines/{line}/sound", Who.PARTICIPANT, api.for_chair_or_secretary(api.play_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/words", Who.SESSION_LEADER, api.show_transcript, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/words/advice", Who.SESSION_LEADER, api.ask_advice, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/words/lines/{line}", Who.SESSION_LEADER, api.correct_utterance, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/search/speech", Who.SIGNED_IN, api.search_speech, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/peer/words/{session_id}", Who.PEER, replicas.receive_transcript, max_body=MAX_TRANSCRIPT_BYTES, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/words", Who.READER, api.show_received_transcript, StepUp.PLAYBACK, rate=HEAVY_RATE),
]  # fmt: skip
