"""The screens that the gallery's checks open on the demo."""

# The demo's people by slug.
NOBODY, MEMBER, SECRETARY, ADMINISTRATOR, OFFICER = "", "sen", "chung", "van", "quyet"
PLAY = ("Mở bản ghi", "Xét báo cáo của chi bộ")
COMMENT = "Đề nghị cho góp 2 ngày công thay tiền"
SAMPLE = "Hội nghị bất thường"  # the title of the sample session

# Each a person, a path, a text that proves the content, then what is pressed there. A pair is a
# field's label and what is typed into it. The texts must hold on any date, and whether or not the
# demo has finished signing its past months.
SCREENS: dict[str, tuple[str, str, str, *tuple[str | tuple[str, str], ...]]] = {
    "dang-nhap": (NOBODY, "/dang-nhap", "Tôi không vào được"),
    "phong-hop": (NOBODY, "/phong-hop", "Mã ghép máy"),
    "trang-dang-vien": (MEMBER, "/", "Dọn đường bản sáng thứ Bảy"),
    "huong-dan": (MEMBER, "/huong-dan/dang-vien", "Trước buổi họp"),
    "ho-so-cua-toi": (MEMBER, "/ho-so-cua-toi", SAMPLE),
    "doc-tai-lieu": (MEMBER, "/phien/{convened}/tai-lieu/{paper}", "9 trên 10 nhiệm vụ", "Tìm"),
    "gop-y": (MEMBER, "/phien/{convened}/du-thao/{item}", "“Lắp xong 400 m", "Góp ý: Điểm 1"),
    "trang-dau": (SECRETARY, "/", "Đã triệu tập 22 đồng chí"),
    "van-ban-da-ky": (SECRETARY, "/van-ban", SAMPLE),
    "so-van-ban": (SECRETARY, "/van-ban/so", "Tiếp theo: Số"),
    "tong-ket": (SECRETARY, "/tong-ket?nam={year}", "buổi họp đã bế mạc"),
    "cong-viec": (SECRETARY, "/cong-viec", "Theo dõi, đôn đốc việc"),
    "buoi-hop": (SECRETARY, "/buoi-hop", "Cấp trên đã nhận báo cáo"),
    "lich": (SECRETARY, "/buoi-hop/lich", SAMPLE),
    "ban-giao": (SECRETARY, "/dang-vien/ban-giao", "Theo dõi, đôn đốc việc"),
    "soan-thao": (SECRETARY, "/phien/{draft}", "Thư ký dự kiến"),
    "bat-dau-du-thao": (SECRETARY, "/phien/{draft}/chuan-bi/nghi-quyet", "Nghị quyết ngày"),
    "trieu-tap": (SECRETARY, "/phien/{convened}", "16 sẽ dự, 1 xin vắng"),
    "xin-vang": (SECRETARY, "/phien/{convened}/xin-vang", "Đưa mẹ đi khám"),
    "viet-du-thao": (
        SECRETARY,
        "/phien/{convened}/chuan-bi/nghi-quyet/{item}",
        COMMENT,
        "Thêm điểm",
    ),
    "doc-du-thao": (SECRETARY, "/phien/{convened}/du-thao/{item}", COMMENT),
    "sau-hop": (SECRETARY, "/phien/{sample}", "ĐẢNG CỘNG SẢN VIỆT NAM"),
    "luu-tru": (SECRETARY, "/phien/{sample}", "Ít nhất 60 tháng", "Lưu trữ"),
    "co-mat": (SECRETARY, "/phien/{sample}/co-mat", "Thấp nhất 13/20"),
    "ban-ghi": (SECRETARY, "/phien/{sample}/ban-ghi", "11/20, cần 11"),
    "truy-cap": (SECRETARY, "/phien/{sample}/truy-cap", "Điêu Chính Quyết"),
    "nhap-to-chuc": (ADMINISTRATOR, "/quan-tri?phan=list", "“Bí thư liên thôn” là chức vụ gì?"),
    "moi-dang-nhap": (ADMINISTRATOR, "/quan-tri?phan=invitations", "chưa mời"),
    "may-chu-khac": (ADMINISTRATOR, "/quan-tri/ket-noi", "Mã đối chiếu bên kia"),
    "ho-so": (OFFICER, "/ho-so/{sample}", "14/14 đã xác nhận"),
    "muc-dich": (OFFICER, "/ho-so/{sample}?phan=ban-ghi", "Mục đích khác", "Mở bản ghi"),
    "ho-so-mo": (OFFICER, "/ho-so/{sample}?phan=ban-ghi", "Từng người", *PLAY),
    "van-ban": (OFFICER, "/ho-so/{sample}?phan=van-ban", "Lắp 400 m ống nước"),
    "ho-so-bieu-quyet": (OFFICER, "/ho-so/{sample}?phan=bieu-quyet", "Mỗi nội dung cần 11/20"),
    "ho-so-nhan-xet": (OFFICER, "/ho-so/{sample}?phan=nhan-xet", "14/22", "Mọi số liệu"),
    "ho-so-viec-khac": (OFFICER, "/ho-so/{sample}?phan=viec-khac", "Đã có đủ"),
    "cap-tren": (OFFICER, "/cap-tren", "Bản Co Mạ"),
    "lich-cap-tren": (OFFICER, "/cap-tren/lich", "Chi bộ bản Nà Lúa"),
    "tong-hop": (OFFICER, "/cap-tren/tong-hop?thang={month}", "Đã họp và báo cáo"),
    "tong-hop-chi-bo": (
        OFFICER,
        "/cap-tren/tong-hop/{body}/cells?thang={month}",
        "Đã họp và báo cáo",
    ),
    "so-lieu": (OFFICER, "/cap-tren/so-lieu?ky={year}", "Sinh hoạt thường kỳ tháng"),
    "so-dang-ky-cac-chi-bo": (OFFICER, "/cap-tren/chi-bo", "Chi bộ Trạm Y tế xã"),
    "lich-su": (OFFICER, "/cap-tren/chi-bo/{cell}", SAMPLE),
    "so-dang-ky": (OFFICER, "/cap-tren/chi-bo/{cell}?phan=dang-vien", "Lường Thị Sen"),
    "so-lieu-chi-bo": (OFFICER, "/cap-tren/chi-bo/{cell}?phan=so-lieu", "gần nhất 63%"),
    "tim-kiem": (OFFICER, "/tim-kiem", SAMPLE, ("Từ cần tìm", "ống nước"), "Tìm"),
}
